package io.setkeeper.core.plan;

import io.setkeeper.core.state.Compatibility;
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
 */
public record SetState(
    Optional<RollOut> rollOut,
    Optional<Compatibility> versions,
    Optional<String> obstacle,
    Optional<StuckPod> stuck) {

  /** The state of a set without a stuck pod. */
  public SetState(
      Optional<RollOut> rollOut, Optional<Compatibility> versions, Optional<String> obstacle) {
    this(rollOut, versions, obstacle, Optional.empty());
  }

  /** The same state with other versions. */
  public SetState with(Optional<Compatibility> other) {
    return new SetState(rollOut, other, obstacle, stuck);
  }

  /** Whether the replacement of pods does not continue by itself. */
  public boolean isHalted() {
    return rollOut.flatMap(RollOut::halted).isPresent();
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
