package io.setkeeper.manifests.pod;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.SecretEntry;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The references to Secrets, ConfigMaps and PersistentVolumeClaims in a part of a pod.
 *
 * @param part the pod's spec, or a container, a volume or a variable in it
 */
public record PodReferences(JsonNode part) {
  private static final String PULL_SECRETS = "imagePullSecrets";

  /**
   * A reference to an object, or to one of its keys.
   *
   * @param key empty for the whole object
   * @param isOptional whether the pod can start without it
   */
  public record Reference(Kind kind, String name, String key, boolean isOptional) {}

  /**
   * All references, except to the CA that every namespace has. A volume with {@code items} has one
   * for each item.
   */
  public Stream<Reference> all() {
    return Stream.of(
            in(Kind.SECRET, "secret", "secretRef", "secretKeyRef"),
            in(Kind.SECRET, "nodePublishSecretRef", "azureFile", PULL_SECRETS),
            in(Kind.CONFIG_MAP, "configMap", "configMapRef", "configMapKeyRef"),
            in(Kind.PERSISTENT_VOLUME_CLAIM, "persistentVolumeClaim"))
        .flatMap(it -> it)
        .filter(it -> !it.name().isEmpty() && !it.name().equals(ServiceAccountToken.ROOT_CA));
  }

  /** The references without which the pod can't start. */
  public Stream<Reference> required() {
    return all().filter(it -> !it.isOptional());
  }

  /** Whether there is a reference to the object of this kind and name. */
  public boolean contains(String kind, String name) {
    return all().anyMatch(it -> it.kind().kind().equals(kind) && it.name().equals(name));
  }

  /** Whether there is a reference to this entry, or to its whole Secret. */
  public boolean contains(SecretEntry entry) {
    return all()
        .filter(it -> it.kind() == Kind.SECRET && it.name().equals(entry.secret()))
        .anyMatch(it -> it.key().isEmpty() || it.key().equals(entry.key()));
  }

  private Stream<Reference> in(Kind kind, String... fields) {
    return Stream.of(fields)
        .flatMap(field ->
            part.findValues(field).stream()
                .flatMap(found -> found.isArray() ? found.valueStream() : Stream.of(found))
                .flatMap(source -> of(kind, field, source)));
  }

  private static Stream<Reference> of(Kind kind, String field, JsonNode source) {
    boolean isOptional = field.equals(PULL_SECRETS) || Fields.flag(source, "optional");
    JsonNode items = source.path("items");
    return (items.isEmpty() ? Stream.of(source) : items.valueStream())
        .map(it -> new Reference(kind, nameIn(source), Json.text(it, "key"), isOptional));
  }

  /** The name of the object that a reference points to. */
  public static String nameIn(JsonNode reference) {
    return Json.text(reference, "name")
        + Json.text(reference, "secretName")
        + Json.text(reference, "claimName");
  }
}
