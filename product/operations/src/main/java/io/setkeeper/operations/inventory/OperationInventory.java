package io.setkeeper.operations.inventory;

import io.setkeeper.core.join.Situation;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.RollOutReason;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.TemplateChange;
import io.setkeeper.engine.progress.ClusterChange;
import io.setkeeper.engine.progress.MigrationProgress;
import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.engine.progress.ProgressReason;
import io.setkeeper.engine.standby.SiteProgress;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.operations.backup.RepositoryChange;
import io.setkeeper.operations.security.rotate.ClusterRotationProgress;
import io.setkeeper.operations.security.rotate.RotationProgress;
import io.setkeeper.operations.sharding.ConversionProgress;
import io.setkeeper.operations.sharding.drain.DrainProcedure;
import io.setkeeper.operations.storage.replace.ReplaceProgress;
import io.setkeeper.operations.storage.resize.ResizeProgress;
import io.setkeeper.operations.upgrade.ClusterUpgradeProgress;
import io.setkeeper.operations.upgrade.UpgradeProgress;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.status.ClusterStatus;
import io.setkeeper.status.ClusterStatusReader;
import io.setkeeper.status.DeploymentReader;
import io.setkeeper.status.DeploymentStatus;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.StatusReader;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.problem.InPlaceSwitch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The inventory of the operations that have begun and are not finished. It needs the permissions of
 * {@code status}, and reads no Secret.
 */
public final class OperationInventory {
  private OperationInventory() {}

  /**
   * The operations of a deployment and of its parts.
   *
   * @param status what the reader has just read
   */
  public static List<UnfinishedOperation> read(
      MongoDeployment deployment, DeploymentReader reader, DeploymentStatus status) {
    return switch (status) {
      case StatusSnapshot set ->
          ofSet(deployment, deployment.servers(), (StatusReader) reader, set.status()).toList();
      case ClusterStatus cluster ->
          ofCluster(deployment, (ClusterStatusReader) reader, cluster).toList();
    };
  }

  /** The operations of a replica set, from what its reader has just read. It sends no request. */
  private static Stream<UnfinishedOperation> ofSet(
      MongoDeployment deployment, MongoSet set, StatusReader reader, SetStatus status) {
    Wording words = new Wording(deployment.runtime(), set);
    if (reader.objects().isEmpty()) {
      return Stream.empty();
    }
    StatusReader.ApiObjects read = reader.objects().orElseThrow();
    ObservedSet seen =
        new ObservedSet(
            read.statefulSet(), set.container(), reader.snapshot(), status, read.pods());
    return of(seen, read.pvcs()).stream()
        .map(it -> new UnfinishedOperation(List.of(set), it, words));
  }

  /** The operations of a sharded cluster and its parts. It lists the pods, to see the routers. */
  private static Stream<UnfinishedOperation> ofCluster(
      MongoDeployment deployment, ClusterStatusReader reader, ClusterStatus status) {
    Wording words = Wording.ofCluster(deployment.runtime(), status.cluster());
    Optional<Compatibility> versions =
        status
            .config()
            .map(it -> reader.reader(it.set()).snapshot().ownMongod())
            .flatMap(it -> it instanceof Mongod.InSet in ? in.compatibility() : Optional.empty());
    List<JsonNode> pods = deployment.kube().list(Kind.POD, deployment.namespace());
    return Stream.concat(
        of(status.cluster(), pods, versions).stream()
            .map(it -> new UnfinishedOperation(deployment.replicaSets(), it, words)),
        status.sets().stream()
            .flatMap(
                it -> ofSet(deployment, it.set(), reader.reader(it.set()), it.state().status())));
  }

  /**
   * The operations that a sharded cluster's StatefulSets and pods show. Pure.
   *
   * @param pods all pods of the namespace
   * @param versions those of the config servers; empty if they are not known
   */
  public static List<OperationProgress> of(
      ShardedCluster cluster, List<JsonNode> pods, Optional<Compatibility> versions) {
    return cluster.parts(ClusterRole.CONFIG).stream()
        .limit(1)
        .map(config -> new ClusterChange(cluster, config, pods))
        .flatMap(change ->
            Stream.concat(
                ClusterUpgradeProgress.of(change, versions).stream(),
                ClusterRotationProgress.of(change).stream()))
        .map(it -> it.inCluster(cluster.name()))
        .toList();
  }

  /** The operations that a set and the PVCs of its namespace show. Pure. */
  public static List<OperationProgress> of(ObservedSet set, List<JsonNode> pvcs) {
    return of(set, pvcs, _ -> true);
  }

  /** The same, with the replacements of only some ordinals. */
  private static List<OperationProgress> of(
      ObservedSet set, List<JsonNode> pvcs, IntPredicate replaced) {
    TemplateChange change = new TemplateChange(set);
    // An upgrade or a rotation belongs to the sharded cluster, not to its parts.
    boolean isAlone = set.view().cluster().isEmpty();
    List<OperationProgress> all =
        Stream.of(
                ConversionProgress.of(set).stream(),
                DrainProcedure.inProgress(set).stream(),
                RepositoryChange.inProgress(set).stream(),
                ReplaceProgress.of(set, pvcs, replaced).stream(),
                ResizeProgress.of(set, pvcs).stream(),
                UpgradeProgress.of(change).stream().filter(_ -> isAlone),
                AccessProgress.of(change),
                RotationProgress.of(change).stream().filter(_ -> isAlone))
            .flatMap(Function.identity())
            .collect(Collectors.toCollection(ArrayList::new));
    if (change.isRollingOut() && all.stream().noneMatch(OperationProgress::isRunning)) {
      // That command may not be the next one: the last old pod is gone, and with it the direction.
      all.replaceAll(OperationProgress::withoutCommand);
      all.addFirst(
          OperationProgress.of(
              OperationKind.EXTERNAL_CHANGE,
              ProgressReason.ROLLOUT.with(),
              List.of(ProgressReason.REPLACE_PODS.with()),
              0,
              true));
    }
    all.addAll(0, SiteProgress.of(set).toList());
    Situation.of(set.snapshot())
        .migration()
        .map(it -> MigrationProgress.of(it, set.status().migration()).progress())
        .ifPresent(all::addFirst);
    return all.stream().map(it -> it.waitingFor(waitsFor(change))).toList();
  }

  /**
   * The titles of the operations that keep another from beginning. It also finds the in-place
   * restore, for a caller that does not ask the guard. Pure.
   *
   * @param replaced the ordinals whose replacements count
   * @param statefulSets those of the namespace
   */
  public static Stream<StepReason> blocking(
      OperationKind kind,
      ObservedSet set,
      List<JsonNode> pvcs,
      IntPredicate replaced,
      List<JsonNode> statefulSets) {
    List<OperationProgress> all = new ArrayList<>();
    if (InPlaceSwitch.isStaging(set.name(), statefulSets)) {
      StepReason what = ProgressReason.IN_PLACE_RESTORE.with();
      all.add(OperationProgress.of(OperationKind.IN_PLACE_RESTORE, what, List.of(what), 0, true));
    }
    all.addAll(of(set, pvcs, replaced));
    return all.stream().filter(it -> it.blocks(kind)).map(OperationProgress::what);
  }

  private static Optional<StepReason> waitsFor(TemplateChange change) {
    SetState state = change.set().forPlan();
    return state
        .rollOut()
        .filter(_ -> change.isRollingOut())
        .map(it ->
            it.halted()
                .map(RollOutReason.POD_FAILS::with)
                .orElseGet(() -> RollOutReason.PODS_REPLACED.with(it.replaced(), it.pods())))
        .or(() -> state.obstacle().map(RollOutReason.SET_NOT_HEALTHY::with));
  }
}
