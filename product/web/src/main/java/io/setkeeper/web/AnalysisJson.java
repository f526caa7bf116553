package io.setkeeper.web;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.status.Redaction;
import io.setkeeper.status.advise.Advice;
import io.setkeeper.status.advise.AdviceJson;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The results of the {@link Analyses}. Each redacts the errors that it quotes. Pure. */
public final class AnalysisJson {
  private AnalysisJson() {}

  /** The JSON of {@code setkeeper advise}, with its first rows. */
  public static ObjectNode advice(Advice advice) {
    ObjectNode json =
        AdviceJson.of(
            new Advice(
                advice.target(),
                first(advice.findings()),
                first(advice.slowOperations()),
                advice.period(),
                advice.unread(),
                advice.notes()));
    json.put("findingCount", advice.findings().size());
    json.put("operationCount", advice.slowOperations().size());
    return json.set("unread", Redaction.of(json.path("unread"), Optional.empty()));
  }

  /**
   * The latest events of {@code setkeeper backup log}, the newest first.
   *
   * @param log the JSON of that command
   * @param warnings what it has printed beside that
   */
  public static ObjectNode accidents(JsonNode log, List<String> warnings, Instant now) {
    ObjectNode json = Json.object().put("at", now.getEpochSecond());
    json.put("eventCount", log.path("events").size()).put("omitted", log.path("omitted").asLong(0));
    List<JsonNode> events =
        log.path("events")
            .valueStream()
            .sorted(Comparator.comparingLong(it -> it.path("time").asLong()))
            .toList();
    json.putArray("events").addAll(first(events.reversed()));
    json.putArray("searched").addAll(log.path("searched").valueStream().toList());
    ArrayNode unread = Json.array();
    Stream.concat(
            warnings.stream().map(it -> it.replaceFirst("^Warning: ", "")),
            log.path("errors").valueStream().map(JsonNode::asString))
        .limit(Analyses.MOST_ROWS)
        .forEach(it -> unread.addObject().put("cause", it));
    return json.set("unread", Redaction.of(unread, Optional.empty()));
  }

  private static <T> List<T> first(List<T> all) {
    return all.stream().limit(Analyses.MOST_ROWS).toList();
  }
}
