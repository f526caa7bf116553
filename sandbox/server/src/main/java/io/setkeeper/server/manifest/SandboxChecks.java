package io.setkeeper.server.manifest;

import io.setkeeper.manifests.check.Checks;
import io.setkeeper.manifests.check.Finding;
import io.setkeeper.manifests.check.Scope;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.remote.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The checks of the user's files before the sandbox creates anything from them. */
final class SandboxChecks {
  /** The faults with which no replica set forms in a sandbox either. */
  private static final Set<String> FATAL =
      Set.of(
          "missing-shell",
          "no-sidecar",
          "quoted-value",
          "selector",
          "shared-claim",
          "sidecar-labels",
          "sidecar-port",
          "sidecar-service",
          "two-sidecars");

  /** A Service may be in the sandbox already. */
  private static final String SERVICE = "service";

  private SandboxChecks() {}

  /**
   * Checks the files.
   *
   * @param out receives a line for each fault that matters only on a cluster
   * @throws Refusal for the first fault that keeps the set from forming
   */
  static void run(Bundle bundle, Consumer<String> out) {
    List<Finding> findings = Checks.runInSandbox(Scope.ofFiles(bundle, Optional.empty()));
    for (Finding finding : findings) {
      if (finding.isError() && FATAL.contains(finding.check())) {
        throw new Refusal(
            "%s in %s: %s".formatted(finding.object(), finding.file(), finding.problem()),
            finding.remedy());
      }
    }
    findings.stream()
        .filter(finding -> !finding.check().equals(SERVICE))
        .map(f -> "Warning: %s in %s: %s".formatted(f.object(), f.file(), f.problem()))
        .forEach(out);
  }
}
