package io.setkeeper.status.problem;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * A Kubernetes Event.
 *
 * @param uid the object that it is about
 * @param container the container that it is about; empty if it is about the whole object
 * @param component who wrote it
 * @param count how often it happened
 * @param at when it happened last
 */
record ObjectEvent(
    String uid,
    String container,
    String component,
    String reason,
    String message,
    boolean warning,
    int count,
    Instant at) {

  static ObjectEvent of(JsonNode event) {
    return new ObjectEvent(
        Json.text(event, "involvedObject", "uid"),
        container(Json.text(event, "involvedObject", "fieldPath")),
        Fields.optional(event, "source", "component")
            .orElseGet(() -> Json.text(event, "reportingComponent")),
        Json.text(event, "reason"),
        Json.text(event, "message"),
        Json.text(event, "type").equals("Warning"),
        Fields.number(event, Fields.number(event, 1, "series", "count"), "count"),
        time(event));
  }

  /** The container in a path such as {@code spec.containers{mongo}}. */
  private static String container(String path) {
    return path.endsWith("}") ? path.substring(path.indexOf('{') + 1, path.length() - 1) : "";
  }

  private static Instant time(JsonNode event) {
    return Fields.optional(event, "series", "lastObservedTime")
        .or(() -> Fields.optional(event, "lastTimestamp"))
        .or(() -> Fields.optional(event, "eventTime"))
        .map(ObjectEvent::parse)
        .orElse(Instant.EPOCH);
  }

  /** A time in the API; very old if it can't be read. */
  static Instant parse(String time) {
    try {
      return Instant.parse(time);
    } catch (DateTimeParseException e) {
      return Instant.EPOCH;
    }
  }

  /** The latest of these Events that is about an object and meets a condition. */
  static Optional<ObjectEvent> latest(
      List<ObjectEvent> events, JsonNode about, Predicate<ObjectEvent> condition) {
    return events.stream()
        .filter(event -> event.uid().equals(Json.uid(about)) && condition.test(event))
        .max(Comparator.comparing(ObjectEvent::at));
  }
}
