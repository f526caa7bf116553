package io.setkeeper.sandbox.kinds;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.sandbox.store.DeleteOptions;
import io.setkeeper.sandbox.store.ObjectStore;
import io.setkeeper.sandbox.store.Part;
import io.setkeeper.sandbox.store.ResourceType;
import io.setkeeper.sandbox.store.StatusException;
import io.setkeeper.sandbox.store.Watch;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * The background work on namespaces and Events: deletes the objects of a terminating namespace,
 * creates each namespace's default service account, and deletes Events after an hour. Runs from
 * {@link #start} to {@link #close}.
 */
public final class Housekeeping implements AutoCloseable {
  private static final Duration EVENTS_KEPT = Duration.ofHours(1);
  private static final Duration SWEEP = Duration.ofMinutes(10);
  private final ObjectStore store;
  private final Clock clock;
  private final Watch watch;
  private final Thread thread;

  private Housekeeping(ObjectStore store, Clock clock) {
    this.store = store;
    this.clock = clock;
    this.watch = store.watchAll();
    this.thread = Thread.ofVirtual().name("housekeeping").unstarted(this::run);
  }

  /** Starts to watch the store. */
  public static Housekeeping start(ObjectStore store, Clock clock) {
    Housekeeping housekeeping = new Housekeeping(store, clock);
    housekeeping.thread.start();
    return housekeeping;
  }

  private void run() {
    try {
      Instant swept = clock.instant();
      while (!watch.closed()) {
        watch.next(SWEEP).ifPresent(event -> handle(event.object()));
        if (clock.instant().isAfter(swept.plus(SWEEP))) {
          swept = clock.instant();
          forgetEvents(swept.minus(EVENTS_KEPT));
        }
      }
    } catch (InterruptedException e) {
      // Closed.
    }
  }

  private void handle(ObjectNode object) {
    boolean namespace = Json.text(object, "kind").equals(Kinds.NAMESPACE.kind());
    String name = namespace ? Json.name(object) : Json.namespace(object);
    store.find(Kinds.NAMESPACE, "", name).ifPresent(found -> maintain(found, name));
  }

  private void maintain(ObjectNode namespace, String name) {
    try {
      if (Json.terminating(namespace)) {
        empty(namespace, name);
      } else if (store.find(Kinds.SERVICE_ACCOUNT, name, "default").isEmpty()) {
        Bootstrap.serviceAccount(store, name);
      }
    } catch (StatusException e) {
      // Another write came first. Its watch event triggers the next attempt.
    }
  }

  private void empty(ObjectNode namespace, String name) {
    if (!Json.text(namespace, "status", "phase").equals("Terminating")) {
      store.change(
          Kinds.NAMESPACE,
          namespace,
          Part.STATUS,
          object -> Json.with(object, "status").put("phase", "Terminating"));
    }
    boolean empty = true;
    for (ResourceType type : store.types()) {
      for (ObjectNode object : type.namespaced() ? store.all(type, name) : List.<ObjectNode>of()) {
        empty &=
            !Json.terminating(object)
                && store.delete(type, name, Json.name(object), DeleteOptions.DEFAULT).gone();
      }
    }
    if (empty) {
      store.change(
          Kinds.NAMESPACE,
          namespace,
          Part.MAIN,
          object -> Json.list(Json.with(object, "spec"), "finalizers").removeAll());
    }
  }

  private void forgetEvents(Instant before) {
    for (ObjectNode event : store.all(Kinds.EVENT, "")) {
      String seen = OtherColumns.lastSeen(event);
      if (!seen.isEmpty() && Instant.parse(seen).isBefore(before)) {
        try {
          store.delete(Kinds.EVENT, event, DeleteOptions.DEFAULT);
        } catch (StatusException e) {
          // The Event was deleted in the meantime.
        }
      }
    }
  }

  @Override
  public void close() {
    watch.close();
    thread.interrupt();
  }
}
