package io.setkeeper.operations.unfinished;

import io.setkeeper.core.plan.RollOutReason;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.progress.ConversionProgress;
import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.engine.progress.ProgressReason;
import io.setkeeper.engine.progress.TemplateChange;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.operations.security.rotate.RotationProgress;
import io.setkeeper.operations.sharding.drain.DrainProcedure;
import io.setkeeper.operations.storage.replace.ReplaceProgress;
import io.setkeeper.operations.storage.resize.ResizeProgress;
import io.setkeeper.operations.upgrade.UpgradeProgress;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.status.SetStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The reader of the operations that are in progress. It needs the permissions of {@code status},
 * and reads no Secret.
 */
public final class UnfinishedOperations {
  private UnfinishedOperations() {}

  /**
   * Reads the StatefulSet, the pods and the PVCs. It asks no mongod. Most sets have no operation.
   *
   * @param snapshot and {@code status} are what a {@code StatusReader} has just read
   */
  public static List<OperationProgress> read(
      Kube kube, MongoSet set, Snapshot snapshot, SetStatus status) {
    return kube.find(set.ref())
        .map(
            object ->
                of(
                    new ObservedSet(object, set.container(), snapshot, status, set.pods(kube)),
                    kube.list(Kind.PERSISTENT_VOLUME_CLAIM, set.namespace())))
        .orElse(List.of());
  }

  /** The operations that a set and the PVCs of its namespace show. Pure. */
  public static List<OperationProgress> of(ObservedSet set, List<JsonNode> claims) {
    return of(set, claims, _ -> true);
  }

  /** The same, with the replacements of only some ordinals. */
  public static List<OperationProgress> of(
      ObservedSet set, List<JsonNode> claims, IntPredicate replaced) {
    TemplateChange change = new TemplateChange(set);
    // UnfinishedClusterOperations has the upgrade and the rotations of a sharded cluster.
    boolean isAlone = set.view().cluster().isEmpty();
    List<OperationProgress> all =
        Stream.of(
                ConversionProgress.of(set).stream(),
                DrainProcedure.underWay(set).stream(),
                ReplaceProgress.of(set, claims, replaced).stream(),
                ResizeProgress.of(set, claims).stream(),
                UpgradeProgress.of(change).stream().filter(_ -> isAlone),
                AccessProgress.of(change),
                RotationProgress.of(change).stream().filter(_ -> isAlone))
            .flatMap(Function.identity())
            .collect(Collectors.toCollection(ArrayList::new));
    if (change.isRollingOut() && all.stream().noneMatch(OperationProgress::isRunning)) {
      // That command may not be the next one: the last old pod is gone, and with it the direction.
      all.replaceAll(
          it ->
              new OperationProgress(
                  it.what(), it.steps(), it.waitsFor(), Optional.empty(), Optional.empty()));
      all.addFirst(
          OperationProgress.of(
              ProgressReason.ROLLOUT.with(), List.of(ProgressReason.REPLACE_PODS.with()), 0, true));
    }
    return all.stream().map(it -> it.waitingFor(waitsFor(change))).toList();
  }

  private static Optional<StepReason> waitsFor(TemplateChange change) {
    SetState state = change.set().forPlan();
    return state
        .rollOut()
        .filter(_ -> change.isRollingOut())
        .map(
            it ->
                it.halted()
                    .map(RollOutReason.POD_FAILS::with)
                    .orElseGet(() -> RollOutReason.PODS_REPLACED.with(it.replaced(), it.pods())))
        .or(() -> state.obstacle().map(RollOutReason.SET_NOT_HEALTHY::with));
  }
}
