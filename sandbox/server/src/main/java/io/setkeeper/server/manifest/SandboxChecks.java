package io.setkeeper.server.manifest;

import io.setkeeper.manifests.check.Checks;
import io.setkeeper.manifests.check.Finding;
import io.setkeeper.manifests.check.Scope;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.modernize.Requirements;
import io.setkeeper.remote.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The checks of the user's files before the sandbox creates anything from them. */
final class SandboxChecks {
  /** The faults with which no replica set forms in a sandbox either. */
  private static final Set<String> FATAL =
      Set.of(
          "api-version",
          "cluster-key",
          "cluster-tls",
          "configdb",
          "key-file",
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
    Requirements.checkManageable(bundle);
    List<Finding> asWritten = findings(bundle);
    List<Finding> withVariables =
        hasStoredVariables(bundle) ? findings(bundle.withVariables()) : asWritten;
    // A running sandbox keeps its own ConfigMaps, so what those of the files cause is not certain.
    List<Finding> certain =
        Stream.concat(
                withVariables.stream().filter(SandboxChecks::isOfFiles),
                asWritten.stream().filter(finding -> !isOfFiles(finding)))
            .toList();
    for (Finding finding : certain) {
      if (finding.isError() && FATAL.contains(finding.check())) {
        throw new Refusal(
            "%s in %s: %s".formatted(finding.object(), finding.file(), finding.problem()),
            finding.remedy());
      }
    }
    Stream.concat(certain.stream(), withVariables.stream())
        .distinct()
        .filter(finding -> !finding.check().equals(SERVICE))
        .map(
            f ->
                "Warning: %s in %s: %s. %s"
                    .formatted(f.object(), f.file(), f.problem(), f.remedy()))
        .forEach(out);
    bundle.sets().forEach(set -> EntryPoint.warnings(set, bundle).forEach(out));
  }

  private static List<Finding> findings(Bundle bundle) {
    return Checks.runBeforeSandbox(Scope.ofFiles(bundle, Optional.empty()));
  }

  private static boolean isOfFiles(Finding finding) {
    return Checks.OF_FILES.contains(finding.check());
  }

  /** Whether a container has variables that {@link Bundle#withVariables} writes out. */
  private static boolean hasStoredVariables(Bundle bundle) {
    return bundle
        .items("StatefulSet")
        .map(Item::tree)
        .anyMatch(
            tree ->
                !tree.findValues("envFrom").isEmpty()
                    || !tree.findValues("configMapKeyRef").isEmpty());
  }
}
