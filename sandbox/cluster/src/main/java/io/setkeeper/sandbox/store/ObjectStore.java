package io.setkeeper.sandbox.store;

import io.setkeeper.manifests.json.Json;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/**
 * The store of all objects. The API server and the controllers use it directly, in the same
 * process. Objects have the stored API version. Returned objects are copies unless stated
 * otherwise. The namespace of cluster-scoped kinds is empty.
 *
 * <p>Every method throws {@link StatusException} where Kubernetes would refuse the request. Writes
 * are executed one after the other, and are on disk when the method returns.
 */
public final class ObjectStore implements AutoCloseable {
  private final Map<String, ResourceTable> tables = new HashMap<>();
  private final List<ResourceType> types;
  private final Disk disk;
  private final WriteRules writes;
  private final Admission admission;
  private long version;

  private ObjectStore(Disk disk, List<ResourceType> types, Admission admission, Clock clock) {
    this.disk = disk;
    this.types = types;
    this.admission = admission;
    this.writes = new WriteRules(clock);
    this.version = disk.firstVersion();
    types.forEach(type -> tables.put(type.qualifiedPlural(), new ResourceTable(version)));
    disk.load(types, (type, object) -> table(type).load(object));
  }

  /**
   * Opens the store.
   *
   * @param directory the directory for the objects; created if missing
   * @param types the kinds to store
   * @param admission the check before each write
   * @throws java.io.UncheckedIOException the directory can't be read or written
   */
  public static ObjectStore open(
      Path directory, List<ResourceType> types, Admission admission, Clock clock) {
    return new ObjectStore(new Disk(directory), types, admission, clock);
  }

  /** The kinds that are stored. */
  public List<ResourceType> types() {
    return types;
  }

  /**
   * Creates an object with the namespace and the {@code name} or {@code generateName} in its
   * metadata.
   *
   * @return the stored object, with its uid and defaults
   */
  public ObjectNode create(ResourceType type, ObjectNode object) {
    return create(type, object, Mode.STORE);
  }

  /** Creates an object, or only checks the request. */
  public synchronized ObjectNode create(ResourceType type, ObjectNode object, Mode mode) {
    ObjectNode fresh = writes.identify(type, object);
    writes.complete(type, fresh);
    if (table(type).find(Json.namespace(fresh), Json.name(fresh)).isPresent()) {
      throw StatusException.alreadyExists(type, Json.name(fresh));
    }
    admission.admit(this, type, fresh);
    writes.validate(type, fresh);
    if (mode == Mode.STORE) {
      commit(type, Optional.empty(), fresh);
    }
    return fresh.deepCopy();
  }

  /** The object, if there is one. */
  public synchronized Optional<ObjectNode> find(ResourceType type, String namespace, String name) {
    return table(type).find(namespace, name).map(ObjectNode::deepCopy);
  }

  /**
   * The object.
   *
   * @throws StatusException the object does not exist
   */
  public ObjectNode get(ResourceType type, String namespace, String name) {
    return find(type, namespace, name).orElseThrow(() -> StatusException.notFound(type, name));
  }

  /** The objects of a namespace; those of all namespaces if it is empty. */
  public synchronized Listing list(ResourceType type, String namespace, Selector selector) {
    return new Listing(version, table(type).list(namespace, selector));
  }

  /** All objects of a type in one namespace, or in every namespace if it is empty. */
  public List<ObjectNode> all(ResourceType type, String namespace) {
    return list(type, namespace, Selector.ALL).items();
  }

  /**
   * Replaces an object except for its status. If {@code metadata.resourceVersion} is given, it must
   * match the stored one.
   */
  public ObjectNode update(ResourceType type, ObjectNode object) {
    return replace(type, object, Part.MAIN, Mode.STORE);
  }

  /**
   * Replaces an object's status. If {@code metadata.resourceVersion} is given, it must match the
   * stored one.
   */
  public ObjectNode updateStatus(ResourceType type, ObjectNode object) {
    return replace(type, object, Part.STATUS, Mode.STORE);
  }

  /** Replaces the given part of an object, or only checks the request. */
  public synchronized ObjectNode replace(
      ResourceType type, ObjectNode object, Part part, Mode mode) {
    ObjectNode before = stored(type, Json.namespace(object), Json.name(object));
    ObjectNode now = writes.merge(type, before, object, part);
    if (Json.same(now, before)) {
      return before.deepCopy();
    }
    writes.validate(type, now, before, part);
    if (part == Part.MAIN) {
      admission.admitUpdate(this, type, now, before);
    }
    if (mode == Mode.STORE) {
      commit(type, Optional.of(before), now);
    }
    return now.deepCopy();
  }

  /**
   * Changes an object atomically.
   *
   * @param change receives a copy of the stored object and modifies it; it runs under the store's
   *     lock, so it should be fast
   */
  public ObjectNode change(
      ResourceType type, String namespace, String name, Part part, Consumer<ObjectNode> change) {
    return change(type, namespace, name, part, Mode.STORE, change);
  }

  /** Changes the object that has the namespace and name of this one. */
  public ObjectNode change(
      ResourceType type, ObjectNode object, Part part, Consumer<ObjectNode> change) {
    return change(type, Json.namespace(object), Json.name(object), part, change);
  }

  /** Changes an object atomically, or only checks the request. */
  public synchronized ObjectNode change(
      ResourceType type,
      String namespace,
      String name,
      Part part,
      Mode mode,
      Consumer<ObjectNode> change) {
    ObjectNode copy = get(type, namespace, name);
    change.accept(copy);
    return replace(type, copy, part, mode);
  }

  /** Deletes an object, or marks it for deletion. */
  public Deleted delete(ResourceType type, String namespace, String name, DeleteOptions options) {
    return delete(type, namespace, name, options, Mode.STORE);
  }

  /** Deletes the object that has the namespace and name of this one. */
  public Deleted delete(ResourceType type, ObjectNode object, DeleteOptions options) {
    return delete(type, Json.namespace(object), Json.name(object), options);
  }

  /** Deletes an object, or only checks the request. */
  public synchronized Deleted delete(
      ResourceType type, String namespace, String name, DeleteOptions options, Mode mode) {
    ObjectNode before = stored(type, namespace, name);
    ObjectNode marked = writes.mark(type, before, options);
    boolean goes = WriteRules.isDue(type, marked);
    if (mode == Mode.STORE && (goes || !Json.same(marked, before))) {
      commit(type, Optional.of(before), marked);
    }
    return new Deleted(marked.deepCopy(), goes);
  }

  /**
   * Watches the objects of a namespace; those of all namespaces if it is empty.
   *
   * @param since the version after which the events start; if empty, the watch starts with an ADDED
   *     event for each existing object
   */
  public synchronized Watch watch(
      ResourceType type, String namespace, Selector selector, OptionalLong since) {
    Watch watch = new Watch(this::forget);
    if (since.isPresent() && since.getAsLong() > version) {
      // The client got this version from another sandbox, such as one whose state directory was
      // deleted.
      throw StatusException.expired(since.getAsLong(), version);
    }
    if (since.isPresent()) {
      table(type).watchSince(watch, namespace, selector, since.getAsLong());
    } else {
      table(type).watchFromScratch(watch, namespace, selector);
    }
    return watch;
  }

  /**
   * Watches the objects of all kinds. The watch starts with an ADDED event for each existing
   * object.
   */
  public synchronized Watch watchAll() {
    Watch watch = new Watch(this::forget);
    tables.values().forEach(table -> table.watchFromScratch(watch, "", Selector.ALL));
    return watch;
  }

  private synchronized void forget(Watch watch) {
    tables.values().forEach(table -> table.forget(watch));
  }

  /** Adds a BOOKMARK event with the current version to the watch. */
  public synchronized void bookmark(Watch watch) {
    ObjectNode mark = Json.object();
    Json.with(mark, "metadata").put("resourceVersion", Long.toString(version));
    watch.offer(new WatchEvent(WatchEvent.Type.BOOKMARK, mark));
  }

  /** The version of the last write. */
  public synchronized long version() {
    return version;
  }

  /**
   * Stores a written object, or removes it if it is marked for deletion and nothing holds it any
   * more.
   */
  private void commit(ResourceType type, Optional<ObjectNode> before, ObjectNode now) {
    disk.reserve(++version);
    Json.with(now, "metadata").put("resourceVersion", Long.toString(version));
    boolean removed = before.isPresent() && WriteRules.isDue(type, now);
    if (removed) {
      disk.remove(type, now);
    } else {
      disk.save(type, now);
    }
    table(type).apply(new Change(version, before, now.deepCopy(), removed));
  }

  private ObjectNode stored(ResourceType type, String namespace, String name) {
    return table(type)
        .find(namespace, name)
        .orElseThrow(() -> StatusException.notFound(type, name));
  }

  private ResourceTable table(ResourceType type) {
    ResourceTable table = tables.get(type.qualifiedPlural());
    if (table == null) {
      throw new IllegalArgumentException("not stored here: " + type);
    }
    return table;
  }

  /** Ends all watches. */
  @Override
  public synchronized void close() {
    tables.values().forEach(table -> table.watches().forEach(Watch::close));
  }
}
