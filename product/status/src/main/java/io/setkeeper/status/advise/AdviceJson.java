package io.setkeeper.status.advise;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.status.advise.query.SlowLog;
import io.setkeeper.status.problem.Problems;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * The output of {@code advise -o json}. The components of these records are a contract with
 * scripts. Pure.
 */
public record AdviceJson(
    String target,
    SlowLog.Period period,
    List<ObjectNode> findings,
    List<Advice.SlowOperation> slowOperations,
    List<ObjectNode> unread,
    List<String> notes) {
  /** The advice as docs/reference/json.md describes it. */
  public static ObjectNode of(Advice advice) {
    return Json.of(
        new AdviceJson(
            advice.target(),
            advice.period(),
            advice.findings().stream().map(AdviceJson::of).toList(),
            advice.slowOperations(),
            advice.unread().stream().map(Problems::json).toList(),
            advice.notes()));
  }

  private static ObjectNode of(Advice.Finding finding) {
    ObjectNode json = Problems.json(finding.diagnostic());
    finding.commands().forEach(json.putArray("commands")::add);
    finding.index().ifPresent(it -> json.set("index", Json.of(it)));
    return json;
  }
}
