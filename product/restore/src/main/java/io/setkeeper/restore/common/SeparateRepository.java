package io.setkeeper.restore.common;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.status.backup.BackupDirectory;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The repository of a restored set whose original still runs with the same namespace and name, in
 * another Kubernetes cluster. It is a subdirectory of the original's, which restic ignores.
 *
 * <p>The address is a variable of the backup container. That overrides the Secrets, and neither
 * kubectl nor Helm removes a variable that it has not applied. So the set keeps out of the
 * original's backups even after it gets the original's Secrets and manifests, and with any version
 * of the backup process.
 */
public final class SeparateRepository {
  private static final String PARENT = "$(" + BackupDirectory.ADDRESS + ")";
  private static final String PREFIX = "/restored-";
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss").withZone(ZoneOffset.UTC);

  private SeparateRepository() {}

  /** Redirects a container that gets the repository's address from {@code envFrom}. */
  public static void addTo(ObjectNode container, Instant now) {
    PodEditor.env(container)
        .put(PodEditor.variable(BackupDirectory.ADDRESS, PARENT + PREFIX + TIME.format(now)));
  }

  /** What a container appends to the address, such as {@code /restored-20261217-140307}. */
  public static Optional<String> suffixIn(JsonNode container) {
    return Container.of(container).env().stream()
        .filter(SeparateRepository::isRedirection)
        .map(it -> Json.text(it, "value").substring(PARENT.length()))
        .findFirst();
  }

  public static void removeFrom(ObjectNode container) {
    PodEditor.env(container).removeIf(SeparateRepository::isRedirection);
  }

  private static boolean isRedirection(JsonNode variable) {
    return Json.text(variable, "value").startsWith(PARENT + PREFIX);
  }
}
