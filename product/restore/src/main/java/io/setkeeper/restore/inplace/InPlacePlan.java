package io.setkeeper.restore.inplace;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.restore.InPlacePhase;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.restore.common.RestoreTarget;
import io.setkeeper.restore.inplace.InPlaceState.Part;
import io.setkeeper.restore.inplace.InPlaceState.Side;
import java.util.List;
import java.util.Optional;

/** What a request means in each state of an in-place restore. Pure. */
final class InPlacePlan {
  private InPlacePlan() {}

  /** The work that is due. */
  enum Task {
    STAGE,
    BEGIN_SWITCH,
    MOVE_VOLUMES,
    AWAIT_HEALTH,
    DISCARD,
    NONE
  }

  /**
   * Chooses the task.
   *
   * @throws BlockedException if the request does not fit the state
   */
  static Task task(InPlaceRequest request, Optional<InPlaceState> found) {
    if (found.isEmpty()) {
      return switch (request) {
        case InPlaceRequest.Forward it ->
            unless(it.restore().isEmpty(), InPlaceReason.NO_TARGET, Task.STAGE);
        case InPlaceRequest.Back _ -> throw new BlockedException(InPlaceReason.NO_WAY_BACK.with());
        case InPlaceRequest.Finish _, InPlaceRequest.Abort _ -> Task.NONE;
      };
    }
    InPlaceState state = found.get();
    InPlacePhase phase = state.phase();
    if (phase == InPlacePhase.DISCARDING) {
      boolean wantsDeletedData =
          request instanceof InPlaceRequest.Forward
              || (state.active() == Side.RESTORED && !(request instanceof InPlaceRequest.Finish));
      return unless(wantsDeletedData, InPlaceReason.BEING_DISCARDED, Task.DISCARD);
    }
    return switch (request) {
      case InPlaceRequest.Forward _ ->
          phase == InPlacePhase.STAGING ? Task.STAGE : towards(Side.RESTORED, state);
      case InPlaceRequest.Back _ ->
          phase.isBeforeSwitch() ? Task.DISCARD : towards(Side.PREVIOUS, state);
      case InPlaceRequest.Finish _ ->
          unless(
              phase.isBeforeSwitch() || phase.isMovingVolumes(),
              InPlaceReason.SWITCH_UNFINISHED,
              Task.DISCARD);
      case InPlaceRequest.Abort _ ->
          unless(!phase.isBeforeSwitch(), InPlaceReason.TOO_LATE_TO_ABORT, Task.DISCARD);
    };
  }

  private static Task towards(Side goal, InPlaceState state) {
    if (state.goal() != goal) {
      return Task.BEGIN_SWITCH;
    }
    if (state.phase().isMovingVolumes()) {
      return Task.MOVE_VOLUMES;
    }
    return state.phase() == InPlacePhase.STARTING ? Task.AWAIT_HEALTH : Task.NONE;
  }

  private static Task unless(boolean isRefused, InPlaceReason why, Task task) {
    if (isRefused) {
      throw new BlockedException(why.with());
    }
    return task;
  }

  /** Whether a target is that of the restore. After a switch, "latest" is a later time. */
  static boolean resumes(RestoreTarget target, InPlaceState state) {
    return target
        .bound()
        .map(state.target().point().limit()::equals)
        .orElse(
            target.argument().equals(state.target().requested())
                && state.phase() != InPlacePhase.SWITCHED);
  }

  /** Whether "latest" would switch, without asking, to the time that an earlier command chose. */
  static boolean hidesTime(InPlaceRequest request, InPlaceState state) {
    return request instanceof InPlaceRequest.Forward forward
        && forward.isConfirmed()
        && forward.restore().filter(it -> it.to().bound().isEmpty()).isPresent()
        && state.goal() != Side.RESTORED;
  }

  /** Whether the set must be healthy. On either side, the spare volumes may be the working copy. */
  static boolean needsHealth(InPlaceRequest request, InPlaceState state) {
    return request.equals(new InPlaceRequest.Finish(false))
        && state.phase() != InPlacePhase.DISCARDING;
  }

  /** How far the restore has come. */
  static StepReason stage(InPlaceState state) {
    return switch (state.phase()) {
      case STAGING -> InPlaceReason.IS_STAGING.with();
      case READY -> InPlaceReason.IS_READY.with();
      case STOPPING, RESERVING, BINDING -> InPlaceReason.IS_SWITCHING.with(state.goal().word());
      case STARTING -> InPlaceReason.STARTED.with(state.active().word());
      case SWITCHED -> InPlaceReason.IS_SWITCHED.with(state.active().word());
      case DISCARDING -> InPlaceReason.DISCARDING.with();
    };
  }

  /** Refuses a sharded cluster that has gained or lost a StatefulSet since the restore began. */
  static void checkParts(InPlaceState state, ObservedRestore seen) {
    List<String> then = state.partsOf(Side.RESTORED).stream().map(Part::name).sorted().toList();
    List<String> now = seen.parts().map(MongoSet::name).sorted().toList();
    if (!then.equals(now)) {
      throw new BlockedException(InPlaceReason.PARTS_CHANGED.with(then, now));
    }
  }

  /** A warning for each replica set whose pods have changed since they last had a side's data. */
  static List<StepReason> changedTemplates(Side side, InPlaceState state, ObservedRestore seen) {
    return seen.sets().stream()
        .filter(set ->
            state.partsOf(side).stream()
                .anyMatch(it ->
                    it.name().equals(set.name())
                        && !it.revision().equals(seen.statefulSet(set).updateRevision())))
        .map(set -> InPlaceReason.TEMPLATE_CHANGED.with(set.name(), side.word()))
        .toList();
  }
}
