package io.setkeeper.simulator.mark;

import io.setkeeper.core.plan.migration.Migration;
import io.setkeeper.core.state.Join;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The marks that the runs with a source must reach. */
public final class MigrationMarks {
  public static final String JOINS = "the pods are to join a source";
  public static final String ARBITER_RETURNS = "the source gets its arbiter back";
  public static final String SEVEN_VOTERS = "a source with seven voters gives up a vote first";
  public static final String REVERSED = "a transfer of votes is reversed in its middle";
  public static final String RETRIED = "pods that automation kept removing are added on request";
  public static final String REBUILT = "joining pods lose their volumes and the state ConfigMap";

  private static final List<String> RULES =
      List.of("finish-migration", "hand-back", "join-source", "leave-source", "take-over");

  private MigrationMarks() {}

  /** The command has taken at least one step, and has reached its goal. */
  public static String reached(Migration.Goal goal) {
    return "migrate reaches its goal " + goal;
  }

  public static String commandKilled(Migration.Goal goal) {
    return "migrate is killed before its goal " + goal;
  }

  public static String primaryDies(Join.Phase phase) {
    return "the source's last primary dies in the phase " + phase.text();
  }

  static List<String> all() {
    List<String> marks =
        new ArrayList<>(List.of(JOINS, ARBITER_RETURNS, SEVEN_VOTERS, REVERSED, RETRIED, REBUILT));
    RULES.forEach(rule -> marks.add(ExpectedMarks.rule(rule)));
    for (Migration.Goal goal : Migration.Goal.values()) {
      marks.addAll(List.of(reached(goal), commandKilled(goal)));
    }
    Stream.of(Join.Phase.values())
        .filter(it -> it != Join.Phase.FINISHED)
        .forEach(it -> marks.add(primaryDies(it)));
    return marks;
  }
}
