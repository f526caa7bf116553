package io.setkeeper.status.backup;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.model.ContainerVariables.NoKey;
import io.setkeeper.manifests.model.ContainerVariables.NoSource;
import io.setkeeper.manifests.model.ContainerVariables.Sources;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.template.Container;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The variables of the container that makes backups, as the kubelet would put them together. Pure.
 *
 * @param values by name. A value that can't be read is {@link #UNKNOWN}.
 * @param isComplete whether all Secrets and ConfigMaps of {@code envFrom} could be read
 */
public record BackupVariables(Map<String, String> values, boolean isComplete) {
  private static final String UNKNOWN = ContainerVariables.UNKNOWN;

  /** The storages for which restic asks the cloud who the pod is, unless one of these is set. */
  private static final Map<String, String> KEYS =
      Map.of(
          "s3:",
          "AWS_(ACCESS_KEY(_ID)?|PROFILE|SHARED_CREDENTIALS_FILE)|MINIO_(ACCESS_KEY|ROOT_USER|SHARED_CREDENTIALS_FILE)",
          "azure:",
          "AZURE_(ACCOUNT_(KEY|SAS)|CLIENT_(SECRET|CERTIFICATE_PATH)|PASSWORD)",
          "gs:",
          "GOOGLE_(APPLICATION_CREDENTIALS|ACCESS_TOKEN)");

  /** The places where the clouds' libraries look for a file with keys. */
  private static final Pattern USUAL_FILE = Pattern.compile(".*/(\\.aws|\\.config/gcloud)(/.*)?");

  /** The variables of a container. */
  public static BackupVariables of(JsonNode container, Sources sources) {
    ContainerVariables variables = ContainerVariables.of(container, sources);
    Map<String, String> values =
        variables.values(
            Map.of(), it -> it instanceof NoKey ? Optional.empty() : Optional.of(UNKNOWN));
    values.values().removeIf(String::isBlank);
    return new BackupVariables(
        values,
        variables.all().stream().noneMatch(it -> it instanceof NoSource && it.isOfWholeSource()));
  }

  /**
   * Whether a cloud identity opens a StatefulSet's repository: it is in a cloud's bucket, and the
   * container has no keys. If the variables can't be read, only a running pod can show that.
   *
   * @param pods the StatefulSet's, to which a cloud's webhook may have added an identity's token
   */
  public static boolean useCloudIdentity(
      JsonNode statefulSet, Sources sources, List<? extends JsonNode> pods) {
    // The container of a sandbox has no command. It has the identity of the machine.
    Optional<ObjectNode> container =
        BackupContainer.in(statefulSet).filter(it -> !it.path("command").isEmpty());
    if (container.isEmpty()
        || Container.of(container.get()).mountPaths().anyMatch(USUAL_FILE.asMatchPredicate())) {
      return false;
    }
    BackupVariables variables = of(container.get(), sources);
    String address = variables.values.getOrDefault(BackupDirectory.ADDRESS, UNKNOWN);
    boolean lacksKeys =
        address.equals(UNKNOWN)
            ? KEYS.values().stream().noneMatch(variables::has)
            : KEYS.entrySet().stream()
                .anyMatch(it -> address.startsWith(it.getKey()) && !variables.has(it.getValue()));
    boolean isKnown = variables.isComplete && !address.equals(UNKNOWN);
    return lacksKeys && (isKnown || pods.stream().anyMatch(BackupVariables::hasToken));
  }

  private boolean has(String names) {
    return values.keySet().stream().anyMatch(name -> name.matches(names));
  }

  private static boolean hasToken(JsonNode pod) {
    return Fields.objects(pod, "spec", "containers").stream()
        .filter(BackupContainer::makesBackups)
        .flatMap(container -> Fields.objects(container, "env").stream())
        .anyMatch(it -> Json.text(it, "name").matches("(AWS|AZURE)_.*_TOKEN_FILE"));
  }

  /** Only the names, because the values are secrets. */
  @Override
  public String toString() {
    return "BackupVariables" + values.keySet();
  }
}
