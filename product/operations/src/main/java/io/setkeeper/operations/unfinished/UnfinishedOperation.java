package io.setkeeper.operations.unfinished;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.progress.ConversionReason;
import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.engine.progress.ProgressReason;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.operations.sharding.drain.DrainReason;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.status.ClusterStatus;
import io.setkeeper.status.ClusterStatusReader;
import io.setkeeper.status.DeploymentReader;
import io.setkeeper.status.DeploymentStatus;
import io.setkeeper.status.StatusReader;
import io.setkeeper.status.StatusSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * An unfinished operation of a replica set or a sharded cluster, as {@code status} shows it.
 *
 * @param sets the replica sets that it changes
 */
public record UnfinishedOperation(List<MongoSet> sets, OperationProgress progress, Wording words) {
  /**
   * Reads the operations of a deployment and of its parts.
   *
   * @param status what the reader has just read
   */
  public static List<UnfinishedOperation> of(
      MongoDeployment deployment, DeploymentReader reader, DeploymentStatus status) {
    Stream<UnfinishedOperation> all =
        switch (status) {
          case StatusSnapshot set ->
              ofSet(deployment, deployment.servers(), (StatusReader) reader, set);
          case ClusterStatus cluster ->
              ofCluster(deployment, (ClusterStatusReader) reader, cluster);
        };
    return all.filter(it -> isOperation(it.progress) && !isMissingSafeguard(it.progress)).toList();
  }

  private static Stream<UnfinishedOperation> ofSet(
      MongoDeployment deployment, MongoSet set, StatusReader reader, StatusSnapshot state) {
    Wording words = new Wording(deployment.place(), set);
    return reader.objects().stream()
        .flatMap(
            it ->
                UnfinishedOperations.of(
                    new ObservedSet(
                        it.statefulSet(),
                        set.container(),
                        reader.snapshot(),
                        state.status(),
                        it.pods()),
                    it.claims())
                    .stream())
        .map(it -> new UnfinishedOperation(List.of(set), it, words));
  }

  private static Stream<UnfinishedOperation> ofCluster(
      MongoDeployment deployment, ClusterStatusReader reader, ClusterStatus status) {
    Wording words = Wording.ofCluster(deployment.place(), status.cluster());
    return Stream.concat(
        UnfinishedClusterOperations.read(deployment.kube(), reader, status).stream()
            .map(it -> new UnfinishedOperation(deployment.replicaSets(), it, words)),
        status.sets().stream()
            .flatMap(it -> ofSet(deployment, it.set(), reader.reader(it.set()), it.state())));
  }

  /** Neither a rollout that no command has begun, nor volumes that only differ, are operations. */
  public static boolean isOperation(OperationProgress progress) {
    StepReason.Code kind = progress.what().code();
    return kind != ProgressReason.ROLLOUT && kind != ProgressReason.UNEQUAL_VOLUMES;
  }

  /**
   * Whether an in-place restore has to wait for it, because that restarts all pods at once on other
   * volumes. An operation that has no pods left to replace, or that may rest for years until a
   * person continues it, must not prevent a restore. Neither must a drain, which can take days and
   * can't be cancelled.
   */
  public static boolean preventsRestore(OperationProgress progress) {
    StepReason.Code kind = progress.what().code();
    boolean isAtLastStep =
        progress.steps().stream()
            .filter(it -> it.state() != OperationProgress.State.DONE)
            .findFirst()
            .map(it -> it.what().code())
            .filter(
                it -> it == ProgressReason.RAISE_FEATURES || it == ConversionReason.PHASE_CLIENTS)
            .isPresent();
    return !isAtLastStep
        && !isMissingSafeguard(progress)
        && kind != ProgressReason.GROWTH
        && kind != DrainReason.UNDER_WAY;
  }

  /** TLS or authentication that rests halfway. {@code status} has a warning for each. */
  private static boolean isMissingSafeguard(OperationProgress progress) {
    StepReason.Code kind = progress.what().code();
    return kind == ProgressReason.TLS_HALFWAY || kind == ProgressReason.AUTH_HALFWAY;
  }

  /**
   * The text for a terminal. Parts of a sharded cluster that wait for the same command appear once.
   */
  public static List<String> lines(List<UnfinishedOperation> operations) {
    return operations.stream()
        .map(UnfinishedOperation::lines)
        .distinct()
        .flatMap(List::stream)
        .toList();
  }

  private List<String> lines() {
    List<String> lines =
        new ArrayList<>(List.of("Unfinished operation: " + words.of(progress.what())));
    command().ifPresent(it -> lines.add("  If no command is running, continue with: " + it));
    progress.note().ifPresent(it -> lines.add("  " + words.of(it)));
    return lines;
  }

  /** The command that continues it; empty if none is needed, or if it is not known. */
  private Optional<String> command() {
    return progress.command().map(words::of);
  }

  public ObjectNode json() {
    ObjectNode json = Json.object().put("title", words.of(progress.what()));
    sets.stream().map(MongoSet::name).forEach(json.putArray("statefulSets")::add);
    return json.put("resume", command().orElse(null))
        .put("note", progress.note().map(words::of).orElse(null));
  }
}
