package io.setkeeper.core.plan.sharding;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.OperationMarks;
import io.setkeeper.core.plan.StepReason;
import java.util.Optional;

/**
 * The steps around an upgrade that keep data and shards in their places.
 *
 * <pre>
 *   hold   note "balancer was on"   stop it   ...   start it   remove note and hold
 * </pre>
 *
 * <p>The hold comes first, because a drain would start the balancer again. The note is written
 * before the balancer stops, and removed after it has started. So after any interruption, a
 * balancer that is off without the note was off before, and stays off.
 *
 * @param command this operation, as the hold names it
 * @param present the hold of the cluster; empty if there is none
 * @param wasOn whether there is the note
 */
public record ClusterHold(
    String command, Optional<String> present, boolean wasOn, Balancing balancer) {
  /** The state of the balancer. */
  public enum Balancing {
    ON,
    FINISHING,
    OFF,
    UNKNOWN
  }

  /** The steps, in the order in which they are made. */
  public enum Step {
    HOLD,
    NOTE_BALANCER,
    STOP_BALANCER,
    START_BALANCER,
    RELEASE
  }

  /** Whether there is something to release. */
  public boolean hasBegun() {
    return present.isPresent() || wasOn;
  }

  /** An upgrade takes over the hold of another upgrade, and no other. */
  public Optional<StepReason> refusal() {
    return present
        .filter(OperationMarks.holder(command)::waitsFor)
        .map(ClusterPlanReason.HELD_BY_ANOTHER::with);
  }

  /**
   * What must precede a change; empty if nothing does.
   *
   * @param isUrgent whether the change continues although the balancer is not known to rest
   */
  <S> Optional<Next<ClusterStep<S>>> before(boolean isUrgent) {
    if (!present.equals(Optional.of(command))) {
      return Optional.of(take(Step.HOLD));
    }
    if (balancer == Balancing.ON) {
      return Optional.of(take(wasOn ? Step.STOP_BALANCER : Step.NOTE_BALANCER));
    }
    return balancer == Balancing.OFF || isUrgent ? Optional.empty() : Optional.of(await());
  }

  /** What follows the last change. */
  <S> Next<ClusterStep<S>> after() {
    if (wasOn && balancer != Balancing.ON) {
      return balancer == Balancing.UNKNOWN ? await() : take(Step.START_BALANCER);
    }
    return hasBegun() ? take(Step.RELEASE) : new Next.Finished<>();
  }

  private <T> Next<T> await() {
    return new Next.Wait<>(
        (balancer == Balancing.UNKNOWN
                ? ClusterPlanReason.BALANCER_UNKNOWN
                : ClusterPlanReason.BALANCER_BUSY)
            .with());
  }

  static <S> Next<ClusterStep<S>> take(Step step) {
    return new Next.Do<>(new ClusterStep.OfHold<>(step));
  }
}
