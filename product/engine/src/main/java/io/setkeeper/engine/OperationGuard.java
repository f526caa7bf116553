package io.setkeeper.engine;

import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.OperationKind.Conflict;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.engine.progress.MigrationProgress;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.HiddenVolume;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.SituationReader;
import io.setkeeper.status.problem.InPlaceSwitch;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The check of {@link OperationKind}'s table before an operation connects to any member. It reads
 * the operations that have a ConfigMap, migrations and in-place restores, and only if the table has
 * a conflict with them. The others show in the members' state, from which the inventory reads them.
 * It also refuses to restart members that a restart would erase.
 *
 * @param changed all StatefulSets whose pods the operation may restart
 */
public record OperationGuard(Kube kube, MongoSet set, List<MongoSet> changed) {
  /** The guard of an operation that changes only one StatefulSet. */
  public OperationGuard(Kube kube, MongoSet set) {
    this(kube, set, List.of(set));
  }

  public static OperationGuard of(OperationTarget target) {
    return new OperationGuard(target.kube(), target.set(), target.deployment().statefulSets());
  }

  /**
   * Admits an operation.
   *
   * @param command its name in the message
   * @throws BlockedException if it has to wait for another
   */
  public void admit(OperationKind kind, String command) {
    admit(kind, command, this::readDeployment);
  }

  /** Does the same for a caller that knows the deployment, such as {@code cluster/shop}. */
  void admit(OperationKind kind, String command, Supplier<Optional<String>> deployment) {
    admit(kind, command, deployment, _ -> OperationReason.SOURCE_HAS_PRIMARY.with(command));
  }

  private void admit(
      OperationKind kind,
      String command,
      Supplier<Optional<String>> deployment,
      Function<Join, StepReason> beforeTakeOver) {
    admitSite(kind, command);
    if (kind.restartsMembers()) {
      admitRestarts();
    }
    Conflict conflict = kind.conflictWith(OperationKind.MIGRATION);
    if (conflict != Conflict.NONE) {
      BlockedException.throwIfPresent(
          SituationReader.read(kube, set.ref())
              .migration()
              .map(MigrationProgress::recorded)
              .filter(it -> it.progress().blocks(kind))
              .map(it ->
                  conflict == Conflict.UNTIL_FINISHED
                      ? OperationReason.MIGRATING.with(command)
                      : beforeTakeOver.apply(it.join())));
    }
    if (kind.conflictWith(OperationKind.IN_PLACE_RESTORE) != Conflict.NONE) {
      BlockedException.throwIfPresent(
          deployment
              .get()
              .filter(
                  it -> kube.findIfAllowed(InPlaceSwitch.state(set.namespace(), it)).isPresent())
              .map(it -> OperationReason.RESTORING_IN_PLACE.with(it, command)));
    }
  }

  /** Checks only whether the members keep their data when they restart. */
  public void admitRestarts() {
    for (MongoSet part : changed) {
      BlockedException.throwIfPresent(
          kube.find(part.ref())
              .flatMap(it -> HiddenVolume.in(MongoSet.template(kube, it), part.pods(kube)))
              .map(RollOutChecks::refusal));
    }
  }

  /** Checks only whether the operation may run on this site of a set with a standby. */
  public void admitSite(OperationKind kind, String command) {
    if (!kind.runsOn(SiteRole.STANDBY)) {
      SiteReason why =
          kind.runsOn(SiteRole.ACTIVE) ? SiteReason.ACTIVE_ONLY : SiteReason.NEEDS_REMOVAL;
      BlockedException.throwIfPresent(
          SituationReader.read(kube, set.ref())
              .role()
              .filter(it -> !kind.runsOn(it))
              .map(_ -> why.with(command)));
    }
  }

  /** Admits the replacement of a member. One that has no vote yet needs no operation for that. */
  public void admitReplacement(int ordinal) {
    String pod = set.name() + "-" + ordinal;
    String pvcs =
        set.claimTemplates().stream()
            .map(it -> "pvc/" + it + "-" + pod + " ")
            .collect(Collectors.joining());
    admit(
        OperationKind.MEMBER_REPLACEMENT,
        "replace",
        this::readDeployment,
        it ->
            it.isPassive()
                ? OperationReason.REPLACE_JOINING_MEMBER.with(pod, pvcs + "pod/" + pod)
                : OperationReason.SOURCE_HAS_PRIMARY.with("replace"));
  }

  private Optional<String> readDeployment() {
    return kube.find(set.ref()).map(StatefulSetObject::new).map(InPlaceSwitch::restored);
  }
}
