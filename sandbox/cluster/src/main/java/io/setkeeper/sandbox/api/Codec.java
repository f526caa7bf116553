package io.setkeeper.sandbox.api;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.sandbox.store.Served;
import io.setkeeper.sandbox.store.StatusException;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The conversion of objects between the API version that a client uses and the stored one. */
final class Codec {
  private Codec() {}

  /** Converts a stored object to the client's version. */
  static ObjectNode encode(Served served, ObjectNode stored) {
    ObjectNode object = stored.deepCopy();
    return object.put("apiVersion", served.apiVersion());
  }

  /** A list of objects that are encoded already. */
  static ObjectNode list(Target target, long version, List<ObjectNode> items) {
    ObjectNode list = Json.object();
    list.put("kind", target.type().kind() + "List");
    list.put("apiVersion", target.served().apiVersion());
    list.putObject("metadata").put("resourceVersion", Long.toString(version));
    list.putArray("items").addAll(items);
    return list;
  }

  /**
   * Converts a client's object to the stored version. Refuses an object that does not belong to
   * this target.
   */
  static ObjectNode decode(Target target, ObjectNode sent) {
    ObjectNode object = sent.deepCopy();
    demand(object, target.type().kind(), target.served());
    place(target, Json.with(object, "metadata"));
    target.served().toStorage().accept(object);
    object.put("apiVersion", target.type().storage().apiVersion());
    object.put("kind", target.type().kind());
    return object;
  }

  /**
   * Checks the object's kind and API version. The object may omit them, but must not contradict the
   * request.
   */
  static void demand(ObjectNode object, String wanted, Served served) {
    String kind = Json.text(object, "kind");
    String apiVersion = Json.text(object, "apiVersion");
    if (!apiVersion.isEmpty() && !apiVersion.equals(served.apiVersion())) {
      throw StatusException.badRequest(
          "the API version in the data (%s) does not match the expected API version (%s)"
              .formatted(apiVersion, served.apiVersion()));
    }
    if (!kind.isEmpty() && !kind.equals(wanted)) {
      throw StatusException.badRequest(
          "%s in version \"%s\" cannot be handled as a %s"
              .formatted(kind, served.version(), wanted));
    }
  }

  /**
   * Sets the object's namespace and name from the request's path. The object may omit them, but
   * must not contradict the path.
   */
  static void place(Target target, ObjectNode metadata) {
    String namespace = Json.text(metadata, "namespace");
    if (target.type().namespaced()) {
      if (!namespace.isEmpty() && !namespace.equals(target.namespace())) {
        throw StatusException.badRequest(
            "the namespace of the provided object does not match the namespace sent on the"
                + " request");
      }
      metadata.put("namespace", target.namespace());
    } else {
      metadata.remove("namespace");
    }
    String name = Json.text(metadata, "name");
    if (!target.isCollection()) {
      if (!name.isEmpty() && !name.equals(target.name())) {
        throw StatusException.badRequest(
            "the name of the object (%s) does not match the name on the URL (%s)"
                .formatted(name, target.name()));
      }
      metadata.put("name", target.name());
    }
  }
}
