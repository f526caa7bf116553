package io.setkeeper.status.problem;

import io.setkeeper.manifests.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * The text for a problem that one or several objects have.
 *
 * @param cause the objects and what is wrong with them
 * @param log lines of a container's log
 * @param remedy what a person can do
 */
public record ProblemText(String cause, List<String> log, String remedy) {
  public ProblemText {
    log = List.copyOf(log);
  }

  public ProblemText(String cause, String remedy) {
    this(cause, List.of(), remedy);
  }

  /** The text as a warning in the JSON output of {@code status}. */
  public ObjectNode json() {
    return Json.object().put("cause", cause).put("remedy", remedy);
  }

  /** The texts for a set's problems. Objects with the same problem share one. */
  public static List<ProblemText> of(List<Problem> problems) {
    Map<String, List<Problem>> byCause =
        problems.stream()
            .collect(
                Collectors.groupingBy(Problem::cause, LinkedHashMap::new, Collectors.toList()));
    return byCause.values().stream().map(ProblemText::ofOne).toList();
  }

  private static ProblemText ofOne(List<Problem> alike) {
    String objects = alike.stream().map(Problem::object).collect(Collectors.joining(", "));
    Problem first = alike.getFirst();
    String remedy =
        first.topic() == Problem.Topic.STOPPED
            ? alike.stream().map(Problem::remedy).collect(Collectors.joining("\n"))
            : first.remedy();
    return new ProblemText(objects + ": " + first.cause(), first.log(), remedy);
  }

  /** The cause with the lines of the log below it. */
  public String causeAndLog() {
    List<String> lines = new ArrayList<>(List.of(cause));
    log.forEach(line -> lines.add("    " + line));
    return String.join("\n", lines);
  }

  /** The whole text: cause, log and remedy. */
  public List<String> lines() {
    return (causeAndLog() + "\n  " + remedy.replace("\n", "\n  ")).lines().toList();
  }
}
