package io.setkeeper.core.plan;

import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.MongoVersion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The state of a set, as a plan sees it before each step.
 *
 * @param rollOut the replacement of pods that is in progress; empty if there is none
 * @param versions the release of the primary, and the FCV; empty if there is no primary, or if it
 *     does not report them
 * @param obstacle why the set is not healthy; empty if it is
 * @param stuck the only pod that is not ready; empty if there is none, if there are several, or if
 *     the StatefulSet controller has not seen the present template
 * @param delayed the pods whose members are delayed
 */
public record SetState(
    Optional<RollOut> rollOut,
    Optional<Compatibility> versions,
    Optional<String> obstacle,
    Optional<StuckPod> stuck,
    List<Delayed> delayed) {

  /** The state of a set without a delayed member. */
  public SetState(
      Optional<RollOut> rollOut,
      Optional<Compatibility> versions,
      Optional<String> obstacle,
      Optional<StuckPod> stuck) {
    this(rollOut, versions, obstacle, stuck, List.of());
  }

  /** The state of a set without a stuck pod. */
  public SetState(
      Optional<RollOut> rollOut, Optional<Compatibility> versions, Optional<String> obstacle) {
    this(rollOut, versions, obstacle, Optional.empty());
  }

  /** The same state with other versions. */
  public SetState with(Optional<Compatibility> other) {
    return new SetState(rollOut, other, obstacle, stuck, delayed);
  }

  /** Whether the replacement of pods does not continue by itself. */
  public boolean isHalted() {
    return rollOut.flatMap(RollOut::halted).isPresent();
  }

  /**
   * A delayed member. It is healthy although its data has the FCV of an earlier time.
   *
   * @param versions its own release and FCV; empty if it does not report them
   */
  public record Delayed(String pod, Duration delay, Optional<Compatibility> versions) {

    /** The wait until it has an FCV that a release opens. */
    public StepReason awaitedBy(MongoVersion release) {
      return UpgradePlanReason.DELAYED_FEATURES.with(pod, delay, release);
    }
  }

  /**
   * A replacement of pods that has begun and has not ended.
   *
   * @param replaced the number of pods that are replaced and ready
   * @param pods the number of all pods
   * @param halted why the new pod can't get ready; empty if it may
   */
  public record RollOut(int replaced, int pods, Optional<String> halted) {}
}
