package io.setkeeper.simulator.mark;

import io.setkeeper.core.plan.OperationKind;
import java.util.List;

/** The marks of late writes, and of two commands in one run. */
public final class CommandMarks {
  public static final String LATE_WRITE = "commands: a write succeeds seconds after its read";
  public static final String OVERTAKEN_WRITE =
      "commands: a write succeeds although the other command has written since its read";
  public static final String SECOND_FINISHES = "commands: the second one finishes";
  public static final String SECOND_REFUSED =
      "commands: the second one is refused before any change";
  public static final String HOLD_RESET =
      "commands: a PVC is deleted after its member's annotation was reset";
  public static final String ABANDONED =
      "commands: a user returns the vote of a member whose PVC is terminating";

  private CommandMarks() {}

  /**
   * The mark of a write that fails its precondition.
   *
   * @param isOvertaken whether the other command has written since the read
   */
  public static String conflict(boolean isOvertaken) {
    return "commands: a write conflicts after a change by "
        + (isOvertaken ? "the other command" : "a user or a controller");
  }

  /** The mark of a write while another command that has written is unfinished. */
  public static String bothWrite(boolean isSameCommand) {
    return isSameCommand
        ? "commands: two calls of the same one write in turn"
        : "commands: two different ones write in turn";
  }

  /** The mark of a call that the table of conflicts does not admit. */
  public static String waitsFor(OperationKind unfinished) {
    return unfinished == OperationKind.MIGRATION
        ? "commands: one is refused during a migration"
        : "commands: the CronJob waits for another one's step";
  }

  static List<String> all() {
    return List.of(
        LATE_WRITE,
        OVERTAKEN_WRITE,
        SECOND_FINISHES,
        SECOND_REFUSED,
        HOLD_RESET,
        ABANDONED,
        conflict(true),
        conflict(false),
        bothWrite(true),
        bothWrite(false),
        waitsFor(OperationKind.MIGRATION),
        waitsFor(OperationKind.UPGRADE));
  }
}
