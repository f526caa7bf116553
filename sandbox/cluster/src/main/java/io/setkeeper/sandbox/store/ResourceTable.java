package io.setkeeper.sandbox.store;

import io.setkeeper.manifests.json.Json;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * The objects of one type, with their recent changes and their watches. Guarded by the store's
 * lock.
 */
final class ResourceTable {
  /**
   * The number of changes that a watch can replay. For older versions it fails with "too old
   * resource version".
   */
  private static final int HISTORY = 2_000;

  private record Viewer(String namespace, Selector selector) {}

  private final NavigableMap<String, ObjectNode> objects = new TreeMap<>();
  private final Deque<Change> history = new ArrayDeque<>();
  private final Map<Watch, Viewer> watches = new LinkedHashMap<>();
  private long forgotten;

  /**
   * An empty table.
   *
   * @param forgotten the last version whose change can't be replayed
   */
  ResourceTable(long forgotten) {
    this.forgotten = forgotten;
  }

  void load(ObjectNode object) {
    objects.put(key(Json.namespace(object), Json.name(object)), object);
  }

  Optional<ObjectNode> find(String namespace, String name) {
    return Optional.ofNullable(objects.get(key(namespace, name)));
  }

  List<ObjectNode> list(String namespace, Selector selector) {
    Map<String, ObjectNode> within =
        namespace.isEmpty() ? objects : objects.subMap(namespace + "/", namespace + "0");
    return within.values().stream().filter(selector).toList();
  }

  void apply(Change change) {
    String key = key(Json.namespace(change.after()), Json.name(change.after()));
    if (change.removed()) {
      objects.remove(key);
    } else {
      objects.put(key, change.after());
    }
    history.addLast(change);
    if (history.size() > HISTORY) {
      forgotten = history.removeFirst().version();
    }
    // Iterates over a copy, because a watch that has fallen behind removes itself.
    for (Map.Entry<Watch, Viewer> entry : List.copyOf(watches.entrySet())) {
      Viewer viewer = entry.getValue();
      change.seenBy(viewer.namespace(), viewer.selector()).ifPresent(entry.getKey()::offer);
    }
  }

  /** Starts a watch with an ADDED event for each existing object. */
  void watchFromScratch(Watch watch, String namespace, Selector selector) {
    list(namespace, selector)
        .forEach(object -> watch.offer(new WatchEvent(WatchEvent.Type.ADDED, object)));
    watches.put(watch, new Viewer(namespace, selector));
  }

  void watchSince(Watch watch, String namespace, Selector selector, long since) {
    if (since < forgotten) {
      throw StatusException.expired(since, forgotten);
    }
    history.stream()
        .filter(change -> change.version() > since)
        .flatMap(change -> change.seenBy(namespace, selector).stream())
        .forEach(watch::offer);
    watches.put(watch, new Viewer(namespace, selector));
  }

  void forget(Watch watch) {
    watches.remove(watch);
  }

  List<Watch> watches() {
    return new ArrayList<>(watches.keySet());
  }

  /**
   * The key of an object. '/' sorts before '0' and is not allowed in names, so the keys of a
   * namespace form a range.
   */
  private static String key(String namespace, String name) {
    return namespace + "/" + name;
  }
}
