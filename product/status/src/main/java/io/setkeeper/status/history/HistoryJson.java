package io.setkeeper.status.history;

import io.setkeeper.history.Mark;
import io.setkeeper.manifests.json.Json;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The JSON output of {@code history}. Its fields are a contract with scripts. Times are seconds
 * since 1970, with three decimals.
 */
public final class HistoryJson {
  private HistoryJson() {}

  /** The object for a history. */
  public static ObjectNode of(SetHistory history) {
    ObjectNode json = Json.object();
    json.put("namespace", history.namespace()).put("statefulSet", history.statefulSet());
    json.put("from", seconds(history.from())).put("to", seconds(history.to()));
    history.notes().forEach(json.putArray("notes")::add);
    ArrayNode lanes = json.putArray("lanes");
    for (SetHistory.MemberLane lane : history.lanes()) {
      put(lanes.addObject().put("member", lane.member()).putArray("stretches"), lane.periods());
    }
    put(json.putArray("withoutPrimary"), history.withoutPrimary());
    ArrayNode marks = json.putArray("marks");
    history.marks().forEach(mark -> put(marks.addObject(), mark));
    return json;
  }

  private static void put(ArrayNode json, List<SetHistory.Period> periods) {
    for (SetHistory.Period period : periods) {
      json.addObject()
          .put("state", period.state().label())
          .put("from", seconds(period.from()))
          .put("to", seconds(period.to()));
    }
  }

  private static void put(ObjectNode json, Mark mark) {
    json.put("at", seconds(mark.at())).put("last", seconds(mark.last())).put("count", mark.count());
    json.put("kind", mark.kind().label());
    json.put("member", mark.member().isEmpty() ? null : mark.member());
    json.put("warning", mark.warning()).put("what", mark.what()).put("why", mark.why());
  }

  private static BigDecimal seconds(Instant time) {
    return BigDecimal.valueOf(time.toEpochMilli(), 3);
  }
}
