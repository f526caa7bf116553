package io.setkeeper.status.vitals;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.RestartProbe;
import io.setkeeper.manifests.template.SidecarContract;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The warning about sidecars that are older than their pods' restart probe, as after an upgrade of
 * the chart alone. That probe always passes, so nothing else would show it before a disk stalls.
 */
final class OutdatedSidecars {
  private OutdatedSidecars() {}

  static Optional<Diagnostic> warning(List<JsonNode> pods) {
    List<String> names =
        pods.stream()
            .map(PodObject::new)
            .filter(OutdatedSidecars::isOutdated)
            .map(PodObject::name)
            .toList();
    if (names.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        CheckCode.RESTART_PROBE.warning(
            "the sidecar of %s is too old for the restart probe, so a stalled mongod is not restarted"
                .formatted(String.join(", ", names)),
            "Update the sidecar's image: docs/operate/upgrade-setkeeper.md"));
  }

  private static boolean isOutdated(PodObject pod) {
    boolean hasReported = !Meta.annotation(pod.tree(), Annotations.DECISION).isEmpty();
    return hasReported
        && !pod.hasCapability(SidecarContract.RESTART_PIPE)
        && pod.template(ConfigMaps.NONE).member().stream()
            .anyMatch(it -> RestartProbe.usesPipe(it.container()));
  }
}
