package io.setkeeper.sandbox.store;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The garbage collector, which runs in the background from {@link #start} to {@link #close}. It
 * deletes objects whose owners are gone. If an owner is deleted with propagation Orphan, it removes
 * the owner references instead. If an owner is deleted with propagation Foreground, it deletes the
 * dependents first and keeps the owner until they are gone.
 */
public final class GarbageCollector implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(GarbageCollector.class);
  private final ObjectStore store;
  private final Watch watch;
  private final Thread thread;

  private record Found(ResourceType type, ObjectNode object) {}

  private GarbageCollector(ObjectStore store) {
    this.store = store;
    this.watch = store.watchAll();
    this.thread = Thread.ofVirtual().name("garbage-collector").unstarted(this::run);
  }

  /** Starts to watch all kinds in the store. */
  public static GarbageCollector start(ObjectStore store) {
    GarbageCollector collector = new GarbageCollector(store);
    collector.thread.start();
    return collector;
  }

  private void run() {
    try {
      while (!watch.closed()) {
        collect(watch.next());
      }
    } catch (InterruptedException e) {
      // Closed.
    }
  }

  private void collect(WatchEvent event) {
    ObjectNode object = event.object();
    switch (event.type()) {
      case ADDED -> attempt(object, this::deleteIfOrphaned);
      case MODIFIED -> {
        attempt(object, this::deleteIfOrphaned);
        attempt(object, this::handleDependents);
      }
      case DELETED -> {
        dependents(Json.uid(object))
            .forEach(found -> attempt(found.object(), this::deleteIfOrphaned));
        owners(object).forEach(owner -> attempt(owner.object(), this::handleDependents));
      }
      case BOOKMARK -> {}
    }
  }

  /** Handles each object separately, so that one failure does not affect the others. */
  private static void attempt(ObjectNode object, Consumer<ObjectNode> action) {
    try {
      action.accept(object);
    } catch (StatusException e) {
      // Another write came first. Its watch event triggers the next attempt.
      LOG.debug("{}", Json.name(object), e);
    } catch (RuntimeException e) {
      LOG.error("the garbage collector failed to handle {}", Json.name(object), e);
    }
  }

  /** Deletes an object if it names owners and none of them exists. */
  private void deleteIfOrphaned(ObjectNode object) {
    JsonNode references = Json.at(object, "metadata", "ownerReferences");
    if (references.isEmpty() || Json.terminating(object)) {
      return;
    }
    if (owners(object).isEmpty()) {
      DeleteOptions thisOne = DeleteOptions.DEFAULT.onlyUid(Json.uid(object));
      typeOf(object).ifPresent(type -> store.delete(type, object, thisOne));
    }
  }

  /** Handles the dependents of an object that is being deleted, as its finalizers require. */
  private void handleDependents(ObjectNode owner) {
    if (!Json.terminating(owner)) {
      return;
    }
    if (Meta.finalizers(owner).contains(WriteRules.ORPHAN)) {
      dependents(Json.uid(owner)).forEach(dependent -> unlink(dependent, Json.uid(owner)));
      removeFinalizer(owner, WriteRules.ORPHAN);
    }
    if (Meta.finalizers(owner).contains(WriteRules.FOREGROUND)) {
      for (Found dependent : dependents(Json.uid(owner))) {
        if (!Json.terminating(dependent.object())) {
          store.delete(dependent.type(), dependent.object(), DeleteOptions.DEFAULT);
        }
      }
      if (dependents(Json.uid(owner)).isEmpty()) {
        removeFinalizer(owner, WriteRules.FOREGROUND);
      }
    }
  }

  private void unlink(Found dependent, String owner) {
    store.change(
        dependent.type(),
        dependent.object(),
        Part.MAIN,
        object ->
            Json.list(Json.with(object, "metadata"), "ownerReferences")
                .removeIf(reference -> Json.text(reference, "uid").equals(owner)));
  }

  private void removeFinalizer(ObjectNode owner, String finalizer) {
    Consumer<ObjectNode> remove =
        object ->
            Json.list(Json.with(object, "metadata"), "finalizers")
                .removeIf(found -> found.asString("").equals(finalizer));
    typeOf(owner).ifPresent(type -> store.change(type, owner, Part.MAIN, remove));
  }

  /** The existing owners of an object. An owner is in the same namespace or cluster-scoped. */
  private List<Found> owners(ObjectNode object) {
    List<Found> found = new ArrayList<>();
    for (JsonNode reference : Json.at(object, "metadata", "ownerReferences")) {
      Optional<ResourceType> type = typeOf(reference);
      if (type.isEmpty()) {
        continue;
      }
      String namespace = type.get().namespaced() ? Json.namespace(object) : "";
      store
          .find(type.get(), namespace, Json.text(reference, "name"))
          .filter(owner -> Json.uid(owner).equals(Json.text(reference, "uid")))
          .ifPresent(owner -> found.add(new Found(type.get(), owner)));
    }
    return found;
  }

  private List<Found> dependents(String uid) {
    Selector owned =
        object -> Meta.owners(object).stream().anyMatch(it -> Json.text(it, "uid").equals(uid));
    List<Found> all = new ArrayList<>();
    for (ResourceType type : store.types()) {
      store.list(type, "", owned).items().forEach(object -> all.add(new Found(type, object)));
    }
    return all;
  }

  /** The type of an object or an owner reference, by its API group and kind. */
  private Optional<ResourceType> typeOf(JsonNode described) {
    String kind = Json.text(described, "kind");
    String apiVersion = Json.text(described, "apiVersion");
    String group = apiVersion.contains("/") ? apiVersion.substring(0, apiVersion.indexOf('/')) : "";
    return store.types().stream()
        .filter(type -> type.kind().equals(kind))
        .filter(type -> type.served().stream().anyMatch(served -> served.group().equals(group)))
        .findFirst();
  }

  @Override
  public void close() {
    watch.close();
    thread.interrupt();
  }
}
