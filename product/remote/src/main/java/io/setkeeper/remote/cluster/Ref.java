package io.setkeeper.remote.cluster;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The reference to an object in the API.
 *
 * @param type the object's kind
 * @param apiVersion the version to use, one of those in which the kind is served
 * @param namespace empty for a kind without namespaces
 */
public record Ref(Kind type, String apiVersion, String namespace, String name) {

  /** The reference to an object in the version in which its kind is stored. */
  public static Ref to(Kind type, String namespace, String name) {
    return new Ref(type, type.apiVersion(), type.namespaced() ? namespace : "", name);
  }

  /**
   * The reference to an object that a file describes. Empty if its kind is not served in its
   * version.
   */
  public static Optional<Ref> of(JsonNode object, String defaultNamespace) {
    String apiVersion = Json.text(object, "apiVersion");
    String kind = Json.text(object, "kind");
    String namespace = Json.text(object, "metadata", "namespace");
    return Kind.named(kind)
        .filter(type -> type.apiVersions().contains(apiVersion))
        .map(type ->
            new Ref(
                type,
                apiVersion,
                !type.namespaced() ? "" : namespace.isEmpty() ? defaultNamespace : namespace,
                Json.name(object)));
  }

  /** The path of the object's collection. */
  public String collection() {
    String root = apiVersion.contains("/") ? "/apis/" + apiVersion : "/api/" + apiVersion;
    String in = namespace.isEmpty() ? "" : "/namespaces/" + encoded(namespace);
    return root + in + "/" + type.plural();
  }

  /** The path of the object. */
  public String path() {
    return collection() + "/" + encoded(name);
  }

  /** A text as one segment of a path, or as a value in a query. */
  static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** The object's name as kubectl prints it: {@code statefulset.apps/mongo}. */
  @Override
  public String toString() {
    String group = type.group().isEmpty() ? "" : "." + type.group();
    return type.singular() + group + "/" + name;
  }
}
