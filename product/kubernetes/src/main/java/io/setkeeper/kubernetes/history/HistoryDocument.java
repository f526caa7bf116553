package io.setkeeper.kubernetes.history;

import io.setkeeper.core.state.MarkText;
import io.setkeeper.history.History;
import io.setkeeper.history.Lane;
import io.setkeeper.history.LaneState;
import io.setkeeper.history.Mark;
import io.setkeeper.manifests.json.Json;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A history as JSON, in format 1. Times are milliseconds since 1970. */
final class HistoryDocument {
  private HistoryDocument() {}

  static ObjectNode of(History history) {
    ObjectNode json = Json.object().put("until", history.until().toEpochMilli());
    json.putObject("recorder")
        .put("pod", history.recorder().pod())
        .put("replicaSetId", history.recorder().replicaSetId())
        .put("term", history.recorder().term());
    ObjectNode lanes = json.putObject("lanes");
    history.lanes().forEach((member, lane) -> put(lanes.putArray(member), lane));
    ArrayNode marks = json.putArray("marks");
    history.marks().forEach(mark -> put(marks.addObject(), mark));
    return json;
  }

  private static void put(ArrayNode json, Lane lane) {
    lane.changes()
        .forEach(it -> json.addArray().add(it.at().toEpochMilli()).add(it.state().name()));
  }

  private static void put(ObjectNode json, Mark mark) {
    json.put("kind", mark.kind().name()).put("member", mark.member());
    json.put("warning", mark.warning()).put("what", mark.what()).put("why", mark.why());
    json.put("count", mark.count());
    json.put("at", mark.at().toEpochMilli()).put("last", mark.last().toEpochMilli());
    ArrayNode ids = json.putArray("ids");
    mark.ids().forEach(ids::add);
  }

  /** Fails with an exception of Jackson, or an IllegalArgumentException, if this is no history. */
  static History read(JsonNode json) {
    Map<String, Lane> lanes = new HashMap<>();
    json.required("lanes")
        .forEachEntry((member, lane) -> lanes.put(MarkText.line(member), lane(lane)));
    JsonNode recorder = json.required("recorder");
    return new History(
        lanes,
        json.required("marks").valueStream().map(HistoryDocument::mark).toList(),
        time(json.required("until")),
        new History.Recorder(
            text(recorder, "pod"),
            text(recorder, "replicaSetId"),
            recorder.required("term").longValue()));
  }

  private static Lane lane(JsonNode json) {
    return Lane.of(
        json.valueStream()
            .map(it ->
                new Lane.Change(time(it.required(0)), LaneState.valueOf(it.required(1).asString())))
            .toList());
  }

  private static Mark mark(JsonNode json) {
    return new Mark(
        Mark.Kind.valueOf(text(json, "kind")),
        text(json, "member"),
        json.required("warning").booleanValue(),
        text(json, "what"),
        text(json, "why"),
        time(json.required("at")),
        time(json.required("last")),
        json.required("count").intValue(),
        json.required("ids").valueStream().map(JsonNode::intValue).toList());
  }

  private static String text(JsonNode json, String field) {
    return MarkText.line(Json.text(json, field));
  }

  private static Instant time(JsonNode json) {
    return Instant.ofEpochMilli(json.longValue());
  }
}
