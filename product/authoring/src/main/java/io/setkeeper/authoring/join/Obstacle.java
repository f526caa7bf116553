package io.setkeeper.authoring.join;

import io.setkeeper.remote.CommandException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A reason why new members can't join a source.
 *
 * @param isRisk whether it rests on an estimate or a suspicion, so that the user may accept it
 */
record Obstacle(String problem, String remedy, boolean isRisk) {
  static Obstacle of(String problem, String remedy) {
    return new Obstacle(problem, remedy, false);
  }

  static Obstacle risk(String problem, String remedy) {
    return new Obstacle(problem, remedy, true);
  }

  /** One error that lists all obstacles. */
  static CommandException refusal(JoinAddress source, List<Obstacle> obstacles) {
    return new CommandException(
        "Can't join %s. Nothing was written or changed.\n\n%s"
            .formatted(
                source, obstacles.stream().map(Obstacle::text).collect(Collectors.joining("\n"))),
        "See docs/deploy/migrate.md");
  }

  private String text() {
    return "- %s.\n%s%s"
        .formatted(
            problem, remedy.indent(2), isRisk ? "  To accept this risk, add --join-anyway.\n" : "");
  }
}
