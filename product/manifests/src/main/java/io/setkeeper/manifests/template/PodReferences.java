package io.setkeeper.manifests.template;

import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A pod's references to Secrets, ConfigMaps and PersistentVolumeClaims, including optional ones.
 *
 * @param pod the pod's spec
 */
public record PodReferences(JsonNode pod) {
  /** Whether the pod refers to the object of this kind and name. */
  public boolean contains(String kind, String name) {
    List<String> fields =
        switch (kind) {
          case "Secret" ->
              List.of(
                  "secret",
                  "secretRef",
                  "secretKeyRef",
                  "nodePublishSecretRef",
                  "azureFile",
                  "imagePullSecrets");
          case "ConfigMap" -> List.of("configMap", "configMapRef", "configMapKeyRef");
          case "PersistentVolumeClaim" -> List.of("persistentVolumeClaim");
          default -> List.of();
        };
    return fields.stream()
        .flatMap(field -> pod.findValues(field).stream())
        .flatMap(found -> found.isArray() ? found.valueStream() : Stream.of(found))
        .anyMatch(reference -> nameIn(reference).equals(name));
  }

  /** The name of the object that a reference points to. */
  public static String nameIn(JsonNode reference) {
    return Json.text(reference, "name")
        + Json.text(reference, "secretName")
        + Json.text(reference, "claimName");
  }
}
