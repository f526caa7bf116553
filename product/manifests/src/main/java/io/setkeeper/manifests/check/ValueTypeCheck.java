package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.model.Item;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The check that values have the types of their fields. In YAML, {@code 27017} and {@code true} are
 * strings only in quotes, and {@code "3"} is no number. Kubernetes refuses an object with a value
 * of another type.
 */
final class ValueTypeCheck {

  /** The kinds whose fields are known. */
  private static final Set<String> KINDS =
      Set.of(
          "ConfigMap",
          "CronJob",
          "DaemonSet",
          "Deployment",
          "Job",
          "Namespace",
          "PersistentVolume",
          "PersistentVolumeClaim",
          "Pod",
          "PodDisruptionBudget",
          "Secret",
          "Service",
          "ServiceAccount",
          "StatefulSet",
          "StorageClass");

  /** The fields with a string, wherever they are. */
  private static final Set<String> STRINGS =
      Set.of(
          "clusterIP",
          "image",
          "key",
          "mountPath",
          "name",
          "namespace",
          "secretName",
          "serviceAccountName",
          "serviceName",
          "storageClassName",
          "subPath");

  /** The value of a variable. Other kinds have numbers in fields of this name. */
  private static final Pattern VARIABLE = Pattern.compile(".*\\.env\\[\\d+]\\.value");

  private static final Set<String> LISTS_OF_STRINGS = Set.of("accessModes", "args", "command");

  private static final Set<String> MAPS_OF_STRINGS =
      Set.of("annotations", "labels", "matchLabels", "nodeSelector");

  /** The fields that have a map of strings in one kind, and something else in others. */
  private static final Map<String, Set<String>> MAPS_OF_STRINGS_BY_KIND =
      Map.of(
          "ConfigMap", Set.of("data"),
          "Secret", Set.of("data", "stringData"),
          "Service", Set.of("selector"),
          "StorageClass", Set.of("parameters"));

  private static final Set<String> NUMBERS =
      Set.of(
          "containerPort",
          "defaultMode",
          "failureThreshold",
          "fsGroup",
          "hostPort",
          "initialDelaySeconds",
          "nodePort",
          "periodSeconds",
          "replicas",
          "runAsGroup",
          "runAsUser",
          "successThreshold",
          "terminationGracePeriodSeconds",
          "timeoutSeconds");

  private static final Set<String> BOOLEANS =
      Set.of(
          "allowPrivilegeEscalation",
          "allowVolumeExpansion",
          "automountServiceAccountToken",
          "hostNetwork",
          "privileged",
          "publishNotReadyAddresses",
          "readOnly",
          "readOnlyRootFilesystem",
          "runAsNonRoot");

  private ValueTypeCheck() {}

  /** The findings in all objects, for every value that has another type than its field. */
  static Stream<Diagnostic> ofObjects(Scope scope) {
    return scope.objects().items().stream()
        .filter(item -> !item.isCustom() && KINDS.contains(item.kind()))
        .flatMap(Walk::of);
  }

  /** The fields of an object, and what was found in them. */
  private record Walk(Item item, Stream.Builder<Diagnostic> findings) {
    static Stream<Diagnostic> of(Item item) {
      Walk walk = new Walk(item, Stream.builder());
      walk.object(item.tree(), "");
      return walk.findings.build();
    }

    private void object(JsonNode object, String path) {
      object.properties().forEach(e -> field(e.getKey(), e.getValue(), path + e.getKey()));
    }

    private void field(String key, JsonNode value, String path) {
      if (isMapOfStrings(key)) {
        value.properties().forEach(e -> string(e.getValue(), path + "." + e.getKey()));
      } else if (LISTS_OF_STRINGS.contains(key)) {
        items(value, path, this::string);
      } else if (STRINGS.contains(key) || VARIABLE.matcher(path).matches()) {
        string(value, path);
      } else if (NUMBERS.contains(key) || (key.equals("port") && item.is("Service"))) {
        notString(value, path, "number");
      } else if (BOOLEANS.contains(key)) {
        notString(value, path, "boolean");
      } else if (value.isObject()) {
        object(value, path + ".");
      } else {
        items(value, path, (each, at) -> object(each, at + "."));
      }
    }

    private boolean isMapOfStrings(String key) {
      return MAPS_OF_STRINGS.contains(key)
          || MAPS_OF_STRINGS_BY_KIND.getOrDefault(item.kind(), Set.of()).contains(key);
    }

    private static void items(JsonNode list, String path, BiConsumer<JsonNode, String> each) {
      for (int i = 0; i < list.size() && list.isArray(); i++) {
        each.accept(list.get(i), "%s[%d]".formatted(path, i));
      }
    }

    private void string(JsonNode value, String path) {
      if (value.isNumber() || value.isBoolean()) {
        findings.add(
            CheckCode.UNQUOTED_VALUE.error(
                item,
                "%s is a %s, and must be a string"
                    .formatted(path, value.isNumber() ? "number" : "boolean"),
                item.is("Secret") && path.startsWith("data.")
                    ? "Move it to stringData, in quotes: the values of data are in base64"
                    : "Write it in quotes"));
      }
    }

    private void notString(JsonNode value, String path, String type) {
      if (value.isString()) {
        findings.add(
            CheckCode.QUOTED_VALUE.error(
                item,
                "%s is a string, and must be a %s".formatted(path, type),
                "Write a %s, without quotes".formatted(type)));
      }
    }
  }
}
