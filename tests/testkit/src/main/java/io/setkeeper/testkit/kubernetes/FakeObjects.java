package io.setkeeper.testkit.kubernetes;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The objects of the fake API server, by path. It checks preconditions and honours finalizers, but
 * validates no fields, ignores selectors and collects no garbage.
 *
 * <p>A test changes a stored object directly, as another client would. An object that has changed
 * in any way gets its next {@code resourceVersion} when it is read.
 */
public final class FakeObjects {
  private static final ApiResponse CONFLICT =
      ApiResponse.failure(409, "Conflict", "the object has been modified");

  private final Map<String, ObjectNode> objects = new HashMap<>();
  private final Map<String, List<String>> cachedPaths = new HashMap<>();
  private final Map<String, ObjectNode> lastRead = new HashMap<>();
  private final Map<String, List<Consumer<JsonNode>>> listeners = new HashMap<>();
  private final List<Event> events = new ArrayList<>();

  /** A write by a client, and its line in a watch. */
  private record Event(String path, String line) {}

  /** Stores an object as it is, in place of an earlier one. */
  public synchronized ObjectNode put(String path, ObjectNode object) {
    objects.put(path, object);
    lastRead.remove(path);
    cachedPaths.remove(parent(path));
    return object;
  }

  /** Removes an object at once, whatever its finalizers. */
  public synchronized void remove(String path) {
    objects.remove(path);
    cachedPaths.remove(parent(path));
  }

  /** The stored object itself. */
  public synchronized Optional<ObjectNode> find(String path) {
    return Optional.ofNullable(objects.get(path));
  }

  /** The stored object itself, which must exist. */
  public ObjectNode get(String path) {
    return find(path).orElseThrow(() -> new AssertionError("There is no " + path));
  }

  /** The stored objects themselves of a collection, sorted by name. */
  public synchronized List<ObjectNode> list(String collection) {
    return paths(collection).stream().map(this::get).toList();
  }

  public synchronized List<String> paths() {
    return objects.keySet().stream().sorted().toList();
  }

  private List<String> paths(String collection) {
    return cachedPaths.computeIfAbsent(
        collection, _ -> paths().stream().filter(it -> parent(it).equals(collection)).toList());
  }

  private static String parent(String path) {
    return path.substring(0, path.lastIndexOf('/'));
  }

  /** A copy of an object, as a client gets it. */
  public synchronized ObjectNode read(String path) {
    return versioned(path).deepCopy();
  }

  /** The objects of a collection as a client gets them, in copies that all readers share. */
  public synchronized List<JsonNode> readAll(String collection) {
    return paths(collection).stream().<JsonNode>map(this::versioned).toList();
  }

  /** Passes the body of each request with this name to a listener, after it has succeeded. */
  public synchronized void after(String request, Consumer<JsonNode> listener) {
    listeners.computeIfAbsent(request, _ -> new ArrayList<>()).add(listener);
  }

  /** Runs controllers until they change nothing. */
  public synchronized void settle(Runnable controllers) {
    int before;
    do {
      before = objects.hashCode();
      controllers.run();
    } while (before != objects.hashCode());
  }

  /** Executes a request. A dry run changes nothing and calls no listener. */
  public synchronized ApiResponse execute(ApiRequest request) {
    String path = request.uri().getPath().replaceFirst("/status$", "");
    JsonNode body = JsonMapper.shared().readTree(request.body());
    String verb = request.verb();
    if (verb.equals("list")) {
      return items(path);
    }
    String target = verb.equals("create") ? path + "/" + name(body) : path;
    Optional<ApiResponse> refusal = refusal(verb, target, body);
    if (refusal.isPresent() || request.parameter("dryRun").isPresent()) {
      return refusal.orElseGet(() -> new ApiResponse(200, request.body()));
    }
    ObjectNode object =
        verb.equals("create") ? create(path, body.deepCopy().asObject()) : get(path);
    switch (verb) {
      case "patch" -> patch(path, body);
      case "update" -> object.removeAll().setAll(body.asObject());
      case "delete" -> delete(path, body);
      default -> {}
    }
    request.names().stream()
        .flatMap(it -> listeners.getOrDefault(it, List.of()).stream())
        .forEach(it -> it.accept(body));
    boolean exists = objects.containsKey(target);
    JsonNode result = exists ? versioned(target) : object;
    if (!verb.equals("get")) {
      String type = verb.equals("create") ? "ADDED" : exists ? "MODIFIED" : "DELETED";
      events.add(new Event(target, "{\"type\": \"%s\", \"object\": %s}\n".formatted(type, result)));
    }
    return new ApiResponse(verb.equals("create") ? 201 : 200, result.toString());
  }

  /** The {@code resourceVersion} of a list: the number of writes by clients so far. */
  public synchronized int listVersion() {
    return events.size();
  }

  /** The events of a watch since a {@link #listVersion}. Direct changes have none. */
  public synchronized String events(String collection, int since) {
    return events.stream()
        .skip(since)
        .filter(it -> isIn(collection, it.path()))
        .map(Event::line)
        .collect(Collectors.joining());
  }

  /** Why the server would refuse a request for the object at a path. */
  public synchronized Optional<ApiResponse> refusal(String verb, String path, JsonNode body) {
    if (verb.equals("create")) {
      return objects.containsKey(path)
          ? Optional.of(ApiResponse.failure(409, "AlreadyExists", "already exists"))
          : invalid(body.path("metadata").has("resourceVersion"), "resourceVersion is set");
    }
    if (!objects.containsKey(path)) {
      return Optional.of(ApiResponse.NOT_FOUND);
    }
    JsonNode present = versioned(path).path("metadata");
    JsonNode expected = body.path(verb.equals("delete") ? "preconditions" : "metadata");
    if (Stream.of("uid", "resourceVersion")
        .filter(it -> !expected.path(it).asString("").isEmpty())
        .anyMatch(it -> !expected.path(it).equals(present.path(it)))) {
      return Optional.of(CONFLICT);
    }
    return invalid(
        verb.equals("patch") && expected.has("finalizers") && isTerminating(get(path)),
        "no new finalizers can be added if the object is being deleted");
  }

  private static Optional<ApiResponse> invalid(boolean isInvalid, String why) {
    return isInvalid ? Optional.of(ApiResponse.failure(422, "Invalid", why)) : Optional.empty();
  }

  /** Stores a new object with a UID. */
  public ObjectNode create(String collection, ObjectNode object) {
    metadata(object)
        .put("uid", UUID.randomUUID().toString())
        .put("creationTimestamp", Instant.now().toString());
    return put(collection + "/" + name(object), object);
  }

  /**
   * Applies a strategic merge patch, or a JSON Patch that sets fields. A terminating object is
   * removed with its last finalizer.
   */
  public synchronized void patch(String path, JsonNode patch) {
    ObjectNode object = get(path);
    boolean hadFinalizers = hasFinalizers(object);
    if (patch.isArray()) {
      for (JsonNode operation : patch) {
        JsonPointer field = JsonPointer.compile(operation.path("path").asString());
        object
            .withObject(field.head())
            .set(field.last().getMatchingProperty(), operation.required("value"));
      }
    } else {
      StrategicMerge.merge(object, patch);
    }
    if (hadFinalizers && !hasFinalizers(object) && isTerminating(object)) {
      remove(path);
    }
  }

  /** Deletes an object with the default options. */
  public void delete(String path) {
    delete(path, parse("{}"));
  }

  /** An object with finalizers, or a pod that a kubelet must stop, is only marked as deleted. */
  private synchronized void delete(String path, JsonNode options) {
    ObjectNode object = get(path);
    if (options.path("propagationPolicy").asString("").equals("Orphan")) {
      metadata(object).withArrayProperty("finalizers").add("orphan");
    }
    if (hasFinalizers(object)
        || (object.path("spec").has("nodeName")
            && options.path("gracePeriodSeconds").asInt(1) > 0)) {
      metadata(object)
          .putIfAbsent("deletionTimestamp", object.stringNode(Instant.now().toString()));
    } else {
      String contents = path.replaceFirst("^/api/v1", "") + "/";
      paths().stream().filter(it -> it.equals(path) || it.contains(contents)).forEach(this::remove);
    }
  }

  private ApiResponse items(String collection) {
    List<ObjectNode> items =
        paths().stream().filter(it -> isIn(collection, it)).map(this::versioned).toList();
    return new ApiResponse(
        200,
        "{\"metadata\": {\"resourceVersion\": \"%d\"}, \"items\": %s}"
            .formatted(listVersion(), items));
  }

  /** Whether a path is in a collection, which may be that of all namespaces. */
  private static boolean isIn(String collection, String path) {
    String own = parent(path);
    return own.equals(collection) || own.replaceFirst("/namespaces/[^/]+", "").equals(collection);
  }

  /** A copy of an object, with a new version if the object has changed since the last read. */
  private ObjectNode versioned(String path) {
    ObjectNode object = get(path);
    ObjectNode last = lastRead.get(path);
    if (last == null || !last.equals(object)) {
      int version =
          last == null
              ? metadata(object).path("resourceVersion").asInt(1)
              : metadata(last).path("resourceVersion").asInt() + 1;
      metadata(object).put("resourceVersion", Integer.toString(version));
      last = object.deepCopy();
      lastRead.put(path, last);
    }
    return last;
  }

  /** Parses an object. */
  public static ObjectNode parse(String json) {
    return JsonMapper.shared().readTree(json).asObject();
  }

  static ObjectNode metadata(ObjectNode object) {
    return object.withObjectProperty("metadata");
  }

  static String name(JsonNode object) {
    return object.path("metadata").path("name").asString("");
  }

  static boolean isTerminating(JsonNode object) {
    return object.path("metadata").has("deletionTimestamp");
  }

  private static boolean hasFinalizers(JsonNode object) {
    return !object.path("metadata").path("finalizers").isEmpty();
  }
}
