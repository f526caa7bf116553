package io.setkeeper.sandbox.node;

import java.time.Duration;

/** One run of a container. */
sealed interface RunningContainer permits ContainerProcess, SharedContainer {
  /** The process that takes the container's signals. */
  long pid();

  boolean alive();

  /**
   * Waits for the end.
   *
   * @return the exit code; 128 plus the signal's number if a signal ended the container
   */
  int waitFor() throws InterruptedException;

  /**
   * Shortens the quiesce period of a mongod. For use when all members of the replica set end
   * together.
   */
  default void hurry() {}

  /** Sends SIGTERM, and SIGKILL when the grace period is over. */
  void end(Duration grace) throws InterruptedException;
}
