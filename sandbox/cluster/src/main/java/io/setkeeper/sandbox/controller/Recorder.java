package io.setkeeper.sandbox.controller;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.sandbox.kinds.Kinds;
import io.setkeeper.sandbox.store.ObjectStore;
import io.setkeeper.sandbox.store.Part;
import io.setkeeper.sandbox.store.StatusException;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The recorder of Events. A repeated Event increases the count of the existing one, because an
 * Event's name is derived from its object and its content.
 */
public final class Recorder {
  private static final Logger LOG = LoggerFactory.getLogger(Recorder.class);

  private final ObjectStore store;
  private final Clock clock;

  /** A recorder that writes to this store. */
  public Recorder(ObjectStore store, Clock clock) {
    this.store = store;
    this.clock = clock;
  }

  /**
   * Writes an Event. A refused Event is only logged, because no controller may fail over an Event.
   */
  public void write(Note note) {
    try {
      ObjectNode event = event(note);
      String namespace = Json.namespace(event);
      Optional<ObjectNode> there = store.find(Kinds.EVENT, namespace, Json.name(event));
      if (there.isEmpty()) {
        LOG.info(
            "{} {}: {}",
            note.about().path("kind").asString(),
            Meta.key(note.about()),
            note.message());
        store.create(Kinds.EVENT, event);
      } else if (!note.standing()) {
        store.change(Kinds.EVENT, namespace, Json.name(event), Part.MAIN, this::again);
      }
    } catch (StatusException e) {
      LOG.warn("the Event \"{}\" was refused: {}", note.message(), e.getMessage());
    }
  }

  private void again(ObjectNode event) {
    event.put("count", Fields.number(event, 1, "count") + 1);
    event.put("lastTimestamp", now());
  }

  private ObjectNode event(Note note) {
    ObjectNode about = note.about();
    // Events about cluster-scoped objects belong to the namespace default.
    String namespace = Json.namespace(about).isEmpty() ? "default" : Json.namespace(about);
    ObjectNode event = Meta.create("v1", "Event", namespace, name(note));
    ObjectNode involved =
        Json.with(event, "involvedObject")
            .put("apiVersion", Json.text(about, "apiVersion"))
            .put("kind", Meta.kind(about))
            .put("namespace", Json.namespace(about))
            .put("name", Json.name(about))
            .put("uid", Json.uid(about))
            .put("resourceVersion", Json.text(about, "metadata", "resourceVersion"));
    if (!note.container().isEmpty()) {
      involved.put("fieldPath", "spec.containers{%s}".formatted(note.container()));
    }
    event.put("type", note.type().name());
    event.put("reason", note.reason());
    event.put("message", note.message());
    event.put("firstTimestamp", now());
    event.put("lastTimestamp", now());
    event.put("count", 1);
    Json.with(event, "source").put("component", note.component());
    event.put("reportingComponent", note.component());
    event.put("reportingInstance", "");
    return event;
  }

  private static String name(Note note) {
    long hash = Json.uid(note.about()).hashCode();
    hash = hash * 31 + note.reason().hashCode();
    hash = hash * 31 + note.component().hashCode();
    hash = hash * 31 + note.container().hashCode();
    hash = (hash << 24) + note.message().hashCode();
    return Json.name(note.about()) + ".%016x".formatted(hash);
  }

  private String now() {
    return clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
