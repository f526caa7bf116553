package io.setkeeper.sandbox.api.patch;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * The merge keys of lists: the field that identifies an element when two lists are merged.
 * Kubernetes' API declares them in {@code x-kubernetes-patch-merge-key}. For the kinds served here,
 * the list's name determines the key.
 */
public final class MergeKeys {
  private static final Map<String, String> KEYS =
      Map.ofEntries(
          Map.entry("containers", "name"),
          Map.entry("initContainers", "name"),
          Map.entry("ephemeralContainers", "name"),
          Map.entry("volumes", "name"),
          Map.entry("env", "name"),
          Map.entry("imagePullSecrets", "name"),
          Map.entry("secrets", "name"),
          Map.entry("resourceClaims", "name"),
          Map.entry("volumeMounts", "mountPath"),
          Map.entry("volumeDevices", "devicePath"),
          Map.entry("hostAliases", "ip"),
          Map.entry("podIPs", "ip"),
          Map.entry("hostIPs", "ip"),
          Map.entry("topologySpreadConstraints", "topologyKey"),
          Map.entry("conditions", "type"),
          Map.entry("addresses", "type"),
          Map.entry("taints", "key"),
          Map.entry("ownerReferences", "uid"));

  /** Lists of plain values that are merged as sets. */
  private static final Set<String> SETS = Set.of("finalizers");

  private MergeKeys() {}

  /** The merge key of a list; empty for a list that is replaced as a whole. */
  static Optional<String> of(String property, JsonNode list) {
    if (property.equals("ports")) {
      boolean ofContainer = list.valueStream().anyMatch(port -> port.has("containerPort"));
      return Optional.of(ofContainer ? "containerPort" : "port");
    }
    return Optional.ofNullable(KEYS.get(property));
  }

  /** The merge key of a list by the type of its elements, such as {@code ContainerPort}. */
  public static Optional<String> of(String property, String type) {
    return switch (type) {
      case "ContainerPort" -> Optional.of("containerPort");
      case "ServicePort" -> Optional.of("port");
      default -> Optional.ofNullable(KEYS.get(property));
    };
  }

  /** Whether a list has plain values and is merged as a set. */
  public static boolean isSet(String property) {
    return SETS.contains(property);
  }
}
