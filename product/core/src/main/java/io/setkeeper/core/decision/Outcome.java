package io.setkeeper.core.decision;

/** The outcome of an action. The next action is always based on a new snapshot. */
public sealed interface Outcome {
  /** The action was carried out. */
  record Done() implements Outcome {}

  /**
   * The action was not carried out: another change came first, or the server is busy with one. The
   * next snapshot shows the new state.
   */
  record Stale(String why) implements Outcome {}

  /**
   * The server refused the action.
   *
   * @param why the server's message, with its code
   */
  record Refused(String why, Subject subject) implements Outcome {
    public Refused(String why) {
      this(why, Subject.OTHER);
    }

    /** What the server has refused, as far as a caller depends on it. */
    public enum Subject {
      CREDENTIALS,
      /** The server would refuse the same command again. */
      CONTENT,
      OTHER
    }
  }

  /**
   * The action may have been carried out: no answer came, or the server stopped before it was sure.
   */
  record Unknown(String why) implements Outcome {}
}
