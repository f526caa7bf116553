package io.setkeeper.status.advise;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.status.problem.Problems;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The output of {@code advise -o json}. Pure. */
public final class AdviceJson {
  private AdviceJson() {}

  /** The advice as docs/reference/json.md describes it. */
  public static ObjectNode of(Advice advice) {
    ObjectNode json = Json.object().put("target", advice.target());
    json.putObject("period")
        .put("from", advice.period().from().toString())
        .put("to", advice.period().to().toString());
    json.putArray("findings").addAll(advice.findings().stream().map(AdviceJson::of).toList());
    ArrayNode operations = json.putArray("slowOperations");
    advice.slowOperations().forEach(it -> operations.add(of(it)));
    json.putArray("unread").addAll(advice.unread().stream().map(Problems::json).toList());
    advice.notes().forEach(json.putArray("notes")::add);
    return json;
  }

  private static ObjectNode of(Advice.Finding finding) {
    ObjectNode json = Problems.json(finding.diagnostic());
    finding.commands().forEach(json.putArray("commands")::add);
    finding
        .index()
        .ifPresent(it ->
            json.putObject("index")
                .put("namespace", it.namespace())
                .set("key", it.key())
                .set("options", it.options())
                .put("command", it.command()));
    return json;
  }

  private static ObjectNode of(Advice.SlowOperation operation) {
    ObjectNode json =
        Json.object()
            .put("namespace", operation.namespace())
            .put("operation", operation.operation())
            .put("shape", operation.shape())
            .put("count", operation.count())
            .put("totalMillis", operation.time().toMillis())
            .put("docsExamined", operation.docsExamined())
            .put("keysExamined", operation.keysExamined())
            .put("returned", operation.returned())
            .put("plan", operation.plan());
    operation.applications().forEach(json.putArray("applications")::add);
    operation.members().forEach(json.putArray("members")::add);
    return json;
  }
}
