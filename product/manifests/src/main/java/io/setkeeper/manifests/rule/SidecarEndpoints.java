package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.text.Edit;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rule for the sidecar's port and probes. The port has a name, and Kubernetes probes the
 * sidecar there.
 */
final class SidecarEndpoints implements Rule.OfSet {
  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return set.keeperPort() == 0
        ? Stream.empty()
        : set.keeper().stream()
            .flatMap(sidecar ->
                Stream.of(port(set, sidecar), readiness(set, sidecar), liveness(set, sidecar)))
            .flatMap(Optional::stream);
  }

  private static Optional<Step> port(DeclaredSet set, Container sidecar) {
    return put(
        set,
        sidecar,
        "ports",
        "ports:\n- name: setkeeper\n  containerPort: %d\n".formatted(set.keeperPort()),
        "port %d, named setkeeper".formatted(set.keeperPort()),
        "it serves health, metrics and mongod's preStop hook");
  }

  private static Optional<Step> readiness(DeclaredSet set, Container sidecar) {
    String probe =
        """
        readinessProbe:
          httpGet:
            path: /readyz
            port: %d
          periodSeconds: 1
          timeoutSeconds: 5
        """
            .formatted(set.keeperPort());
    return put(
        set,
        sidecar,
        "readinessProbe",
        probe,
        "readinessProbe /readyz",
        "a rollout waits at this pod until the next one can safely restart");
  }

  private static Optional<Step> liveness(DeclaredSet set, Container sidecar) {
    String probe =
        """
        livenessProbe:
          httpGet:
            path: /healthz
            port: %d
          initialDelaySeconds: 300
          periodSeconds: 10
          timeoutSeconds: 5
        """
            .formatted(set.keeperPort());
    return put(
        set,
        sidecar,
        "livenessProbe",
        probe,
        "livenessProbe /healthz",
        "a sidecar that is stuck is restarted; its mongod keeps running");
  }

  /** The step that adds a field. None if the user has written that field. */
  private static Optional<Step> put(
      DeclaredSet set, Container sidecar, String field, String entries, String what, String why) {
    return sidecar.tree().has(field)
        ? Optional.empty()
        : Optional.of(
            Step.of(
                set.item(),
                new Edit.Put(sidecar.at(), entries, Optional.empty()),
                "container %s: %s".formatted(sidecar.name(), what),
                why));
  }
}
