package io.setkeeper.backup.agent;

/** The end of this process, which the MongoDB driver reports as a failure of its own. */
final class Interruption {
  private Interruption() {}

  /** Throws if this thread was asked to end. */
  static void check() throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }
}
