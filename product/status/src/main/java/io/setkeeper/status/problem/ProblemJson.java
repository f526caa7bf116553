package io.setkeeper.status.problem;

import io.setkeeper.manifests.json.Json;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The list of problems in the JSON output of {@code status} and {@code explain}. */
public final class ProblemJson {
  private ProblemJson() {}

  /** The array for a set's problems. */
  public static ArrayNode of(List<Problem> problems) {
    ArrayNode list = Json.array();
    problems.forEach(problem -> put(list.addObject(), problem));
    return list;
  }

  private static void put(ObjectNode json, Problem problem) {
    json.put("object", problem.object());
    json.put("container", problem.container().orElse(null));
    json.put("cause", problem.cause());
    json.put("remedy", problem.remedy());
    ArrayNode log = json.putArray("log");
    problem.log().forEach(log::add);
  }
}
