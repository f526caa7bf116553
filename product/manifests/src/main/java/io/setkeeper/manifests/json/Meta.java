package io.setkeeper.manifests.json;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The metadata that every Kubernetes object has: kind, name, identity and owners. */
public final class Meta {
  private Meta() {}

  /** The object's kind, such as {@code StatefulSet}. */
  public static String kind(JsonNode object) {
    return Json.text(object, "kind");
  }

  /** The object's {@code metadata.labels}. */
  public static Map<String, String> labels(JsonNode object) {
    return Fields.strings(object, "metadata", "labels");
  }

  /** The value of an annotation; empty if there is none. */
  public static String annotation(JsonNode object, String key) {
    return Json.text(object, "metadata", "annotations", key);
  }

  /** The object's {@code namespace/name}, for messages and map keys. */
  public static String key(JsonNode object) {
    return Json.namespace(object) + "/" + Json.name(object);
  }

  /** The object's {@code metadata.creationTimestamp}; the epoch if there is none. */
  public static Instant created(JsonNode object) {
    return Fields.optional(object, "metadata", "creationTimestamp")
        .map(Instant::parse)
        .orElse(Instant.EPOCH);
  }

  /** The owner that manages the object, if there is one. */
  public static Optional<ObjectNode> controller(JsonNode object) {
    return owners(object).stream().filter(owner -> Fields.flag(owner, "controller")).findFirst();
  }

  /** The object's {@code metadata.ownerReferences}. */
  public static List<ObjectNode> owners(JsonNode object) {
    return Fields.objects(object, "metadata", "ownerReferences");
  }

  /** Whether {@code owner} manages {@code object}. */
  public static boolean controlledBy(JsonNode object, JsonNode owner) {
    return controller(object)
        .map(ref -> Json.text(ref, "uid").equals(Json.uid(owner)))
        .orElse(false);
  }

  /** An owner reference to {@code owner}, as a controller writes it. */
  public static ObjectNode reference(JsonNode owner, boolean controller) {
    ObjectNode reference = Json.object();
    reference.put("apiVersion", Json.text(owner, "apiVersion"));
    reference.put("kind", kind(owner));
    reference.put("name", Json.name(owner));
    reference.put("uid", Json.uid(owner));
    reference.put("controller", controller);
    reference.put("blockOwnerDeletion", true);
    return reference;
  }

  /** A new object with a kind and a name. {@code namespace} may be empty. */
  public static ObjectNode create(String apiVersion, String kind, String namespace, String name) {
    ObjectNode object = Json.object().put("apiVersion", apiVersion).put("kind", kind);
    ObjectNode metadata = object.putObject("metadata").put("name", name);
    if (!namespace.isEmpty()) {
      metadata.put("namespace", namespace);
    }
    return object;
  }

  /** The object's finalizers. */
  public static List<String> finalizers(JsonNode object) {
    return Fields.texts(object, "metadata", "finalizers");
  }
}
