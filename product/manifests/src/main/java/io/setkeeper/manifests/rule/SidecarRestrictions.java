package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.text.Edit;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rule for the sidecar's security context. The sidecar needs no privileges on its node, and
 * asks for none.
 */
final class SidecarRestrictions implements Rule.OfSet {
  private static final String CONTEXT =
      """
      securityContext:
        runAsNonRoot: true
        readOnlyRootFilesystem: true
        allowPrivilegeEscalation: false
        capabilities:
          drop:
          - ALL
        seccompProfile:
          type: RuntimeDefault
      """;

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return set.keeper().stream()
        .filter(sidecar -> !sidecar.tree().has("securityContext"))
        .map(sidecar ->
            Step.of(
                set.item(),
                new Edit.Put(sidecar.at(), CONTEXT, Optional.empty()),
                "container %s: securityContext with no privileges".formatted(sidecar.name()),
                "it does not run as root, writes only to volumes and needs no capabilities"));
  }
}
