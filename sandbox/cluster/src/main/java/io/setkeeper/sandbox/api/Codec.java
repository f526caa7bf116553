package io.setkeeper.sandbox.api;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.sandbox.store.Reason;
import io.setkeeper.sandbox.store.Served;
import io.setkeeper.sandbox.store.StatusException;
import tools.jackson.databind.node.ObjectNode;

/** The conversion of objects between the API version that a client uses and the stored one. */
final class Codec {
  private Codec() {}

  /** Converts a stored object to the client's version. */
  static ObjectNode encode(Served served, ObjectNode stored) {
    ObjectNode object = stored.deepCopy();
    served.fromStorage().accept(object);
    object.put("apiVersion", served.apiVersion());
    return object;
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
      throw bad(
          "the API version in the data (%s) does not match the expected API version (%s)"
              .formatted(apiVersion, served.apiVersion()));
    }
    if (!kind.isEmpty() && !kind.equals(wanted)) {
      throw bad(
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
        throw bad(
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
        throw bad(
            "the name of the object (%s) does not match the name on the URL (%s)"
                .formatted(name, target.name()));
      }
      metadata.put("name", target.name());
    }
  }

  private static StatusException bad(String message) {
    return StatusException.of(Reason.BAD_REQUEST, message);
  }
}
