package io.setkeeper.engine;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Join;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.UnfinishedMigration;
import io.setkeeper.status.problem.InPlaceSwitch;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The checks that refuse an operation during a migration or an in-place restore. They throw a
 * {@link BlockedException}.
 */
public record OperationGuard(Kube kube, MongoSet set) {
  public static OperationGuard of(OperationTarget target) {
    return new OperationGuard(target.kube(), target.set());
  }

  /**
   * Refuses a change that is stored with the data. An in-place restore keeps a second set of
   * volumes until it is finished. These would miss the change, and might not work after a switch.
   */
  public void requireNoInPlaceRestore(String command) {
    kube.find(set.ref())
        .map(StatefulSetObject::new)
        .map(InPlaceSwitch::restored)
        .filter(it -> kube.findIfAllowed(InPlaceSwitch.state(set.namespace(), it)).isPresent())
        .ifPresent(it -> refuse(Optional.of(OperationReason.RESTORING_IN_PLACE.with(it, command))));
  }

  /** Refuses a change that the source's members would have to make too. */
  public void requireNoMigration(String command) {
    refuse(join().map(_ -> OperationReason.MIGRATING.with(command)));
  }

  /** Refuses an operation that needs the primary in a pod. */
  public void requireTakeOver(String command) {
    refuse(beforeTakeOver().map(_ -> OperationReason.SOURCE_HAS_PRIMARY.with(command)));
  }

  /**
   * Does the same for the replacement of a member. One without a vote needs no operation for that.
   */
  public void requireTakeOverToReplace(int ordinal) {
    String pod = set.name() + "-" + ordinal;
    String claims =
        set.claimTemplates().stream()
            .map(it -> "pvc/" + it + "-" + pod + " ")
            .collect(Collectors.joining());
    refuse(
        beforeTakeOver()
            .map(
                it ->
                    it.isPassive()
                        ? OperationReason.REPLACE_JOINING_MEMBER.with(pod, claims + "pod/" + pod)
                        : OperationReason.SOURCE_HAS_PRIMARY.with("replace")));
  }

  private Optional<Join> join() {
    return UnfinishedMigration.read(kube, set.ref());
  }

  private Optional<Join> beforeTakeOver() {
    return join().filter(it -> !it.phase().takesOver());
  }

  private static void refuse(Optional<StepReason> why) {
    if (why.isPresent()) {
      throw new BlockedException(why.get());
    }
  }
}
