package io.setkeeper.operations;

import java.util.Optional;

/**
 * A change of a running set that takes several steps.
 *
 * <p>It keeps nothing between two steps. What is left to do follows from the state of the set. So
 * it can be ended at any time: the set finishes the step that was begun, and the next call goes on.
 */
public interface Change {
  /** What a person can do if a member does not come back. */
  String RUN_AGAIN =
      "The other members go on. When the cause is mended, run the same command again";

  /**
   * Makes at most one step.
   *
   * @return what it did, or what it waits for; the latter begins with two spaces. Empty when
   *     nothing is left to do
   */
  Optional<String> proceed(ObservedSet set) throws InterruptedException;

  /**
   * How far the StatefulSet has come. No step of this change lowers the number, so a lower one
   * means that somebody else takes the change back.
   */
  default int progress(ObservedSet set) {
    return 0;
  }

  /** What a person can do if the set does not get on. */
  String remedy(ObservedSet set);
}
