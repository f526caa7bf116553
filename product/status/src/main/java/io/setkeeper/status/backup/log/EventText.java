package io.setkeeper.status.backup.log;

import io.setkeeper.core.state.Plural;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.repository.log.EventId;
import io.setkeeper.repository.log.OplogEvent;
import io.setkeeper.repository.log.OplogEvent.Origin;
import io.setkeeper.repository.report.ReportText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * An event for people and for programs. Pure.
 *
 * @param id empty if the name of its collection is no valid argument
 * @param command what undoes it; empty if the backups don't cover the time before it
 */
record EventText(OplogEvent event, Optional<EventId> id, Optional<String> command) {
  /** A collection's name may contain line breaks and escape sequences. */
  private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

  static boolean isPrintable(String text) {
    return !CONTROL.matcher(text).find();
  }

  List<String> lines(ReportText text) {
    return Stream.of(
            "%s  %s  %s".formatted(text.words(event.time()), event.namespace(), what()),
            "  " + command.orElse("The backups don't cover the time before it"))
        .map(line -> CONTROL.matcher(line).replaceAll("?"))
        .toList();
  }

  private String what() {
    return switch (event.type()) {
      case DROP -> "collection dropped, with " + count("document");
      case DROP_DATABASE -> "database dropped, with " + count("document");
      case DROP_VIEW -> "view dropped";
      case DROP_TIME_SERIES -> "time series dropped, with " + count("bucket");
      case DROP_INDEX ->
          "index %s dropped".formatted(Json.text(Json.parse(event.detail()), "name"));
      case RENAME -> "renamed to " + event.detail();
      case REPLACE ->
          "%s replaced by %s"
              .formatted(
                  count("document"),
                  event.detail().isEmpty() ? "another collection" : event.detail());
      case DELETE ->
          count("document")
              + " deleted"
              + duration()
              + event.gridFsFiles().map(", of the GridFS files in "::concat).orElse("");
      case DELETE_BUCKETS ->
          count("bucket") + " of the time series deleted or partly deleted" + duration();
      case UPDATE ->
          count("document")
              + " updated"
              + duration()
              + (event.fields().isEmpty() ? "" : ": " + String.join(", ", event.fields()));
      case INSERT -> count("document") + " inserted" + duration();
      case COORDINATOR -> event.detail();
    };
  }

  private String count(String thing) {
    return Plural.grouped(event.count(), thing);
  }

  private String duration() {
    long seconds = Duration.between(event.time(), event.end()).toSeconds();
    return seconds > 1 ? " in " + seconds + " s" : "";
  }

  /** Times are seconds since 1970. */
  ObjectNode json() {
    ObjectNode json =
        Json.object()
            .put("time", event.time().getEpochSecond())
            .put("end", event.end().getEpochSecond())
            .put("type", event.label())
            .put("collection", event.namespace())
            .put("count", event.count())
            .put("summary", what())
            .put("routine", event.origin() == Origin.ROUTINE)
            .put("target", event.before().argument());
    switch (event.type()) {
      case DROP_INDEX -> json.set("index", Json.parse(event.detail()));
      case UPDATE -> event.fields().forEach(json.putArray("fields")::add);
      case RENAME -> json.put("renamedTo", event.detail());
      case REPLACE -> json.put("replacedBy", event.detail());
      default -> {}
    }
    id.ifPresent(it -> json.put("event", it.toString()));
    command.ifPresent(it -> json.put("command", it));
    return json;
  }
}
