package io.setkeeper.server.manifest;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.diagnostic.DiagnosticCode;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.check.Checks;
import io.setkeeper.manifests.check.Scope;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.modernize.Requirements;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.ShellWord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The checks of the user's files before the sandbox creates anything from them. */
final class SandboxChecks {
  /** The faults with which no replica set forms in a sandbox either. */
  private static final Set<DiagnosticCode> FATAL =
      Set.of(
          CheckCode.API_VERSION,
          CheckCode.CLUSTER_KEY,
          CheckCode.CLUSTER_TLS,
          CheckCode.CONFIGDB,
          CheckCode.KEY_FILE,
          CheckCode.MISSING_SHELL,
          CheckCode.NO_SIDECAR,
          CheckCode.QUOTED_VALUE,
          CheckCode.SELECTOR,
          CheckCode.SHARED_CLAIM,
          CheckCode.SIDECAR_LABELS,
          CheckCode.SIDECAR_PORT,
          CheckCode.SIDECAR_SERVICE,
          CheckCode.TWO_SIDECARS);

  /** A Service may be in the sandbox already. */
  private static final CheckCode SERVICE = CheckCode.SERVICE;

  private SandboxChecks() {}

  /**
   * Checks the files.
   *
   * @param out receives a line for each fault that matters only on a cluster
   * @throws CommandException for the first fault that keeps the set from forming
   */
  static void run(Bundle bundle, Consumer<String> out) {
    Requirements.checkManageable(bundle);
    List<Diagnostic> asWritten = findings(bundle);
    List<Diagnostic> withVariables =
        hasStoredVariables(bundle) ? findings(bundle.withVariables()) : asWritten;
    // A running sandbox keeps its own ConfigMaps, so what those of the files cause is not certain.
    List<Diagnostic> certain =
        Stream.concat(
                withVariables.stream().filter(SandboxChecks::isOfFiles),
                asWritten.stream().filter(finding -> !isOfFiles(finding)))
            .toList();
    for (Diagnostic finding : certain) {
      if (finding.isError() && FATAL.contains(finding.code())) {
        throw new CommandException(
            "%s in %s: %s".formatted(finding.object(), finding.file(), finding.cause()),
            finding.remedy());
      }
    }
    Stream.concat(certain.stream(), withVariables.stream())
        .distinct()
        .filter(finding -> !finding.is(SERVICE))
        .map(
            f -> "Warning: %s in %s: %s. %s".formatted(f.object(), f.file(), f.cause(), f.remedy()))
        .forEach(out);
    bundle.sets().forEach(set -> EntryPoint.warnings(set, bundle).forEach(out));
  }

  private static List<Diagnostic> findings(Bundle bundle) {
    return Checks.runBeforeSandbox(Scope.ofFiles(bundle, Optional.empty()));
  }

  private static boolean isOfFiles(Diagnostic finding) {
    return Checks.OF_FILES.contains(finding.code());
  }

  /** Whether a container has variables that {@link Bundle#withVariables} writes out. */
  private static boolean hasStoredVariables(Bundle bundle) {
    return bundle
        .items("StatefulSet")
        .map(Item::tree)
        .anyMatch(tree ->
            !tree.findValues("envFrom").isEmpty() || !tree.findValues("configMapKeyRef").isEmpty());
  }

  /** What the entry point of MongoDB's image would do. The sandbox starts mongod without it. */
  private static final class EntryPoint {
    private static final String SCRIPTS = "/docker-entrypoint-initdb.d";
    private static final String USER = "MONGO_INITDB_ROOT_USERNAME";

    private EntryPoint() {}

    /** A line for each thing that is left out, with the option that does it instead. */
    static List<String> warnings(DeclaredSet set, Bundle bundle) {
      if (!set.member().usesEntryPoint()) {
        return List.of();
      }
      Map<String, String> variables =
          ContainerVariables.of(
                  set.mongod().tree(),
                  (kind, name) -> bundle.find(kind.kind(), name, set.item()).map(Item::tree))
              .values(Map.of(), _ -> Optional.of(""));
      String start =
          "Warning: %s in %s: the sandbox does not run the image's entry point, which would "
              .formatted(set.item(), set.item().file());
      List<String> lines = new ArrayList<>();
      List<String> scripts =
          set.mongod()
              .mountPaths()
              .filter(path -> path.startsWith(SCRIPTS))
              .flatMap(path -> scripts(set, path).stream())
              .toList();
      if (!scripts.isEmpty()) {
        String database =
            set.mongod()
                .variable("MONGO_INITDB_DATABASE")
                .map(name -> " --database " + ShellWord.of(name))
                .orElse("");
        lines.add(
            start
                + "run %s. Put the scripts into a directory, and name it: --seed DIR%s"
                    .formatted(String.join(", ", scripts), database));
      }
      if (variables.containsKey(USER) || variables.containsKey(USER + "_FILE")) {
        lines.add(
            start
                + "create the user in %s. %s"
                    .formatted(
                        USER,
                        set.member().requiresAuth()
                            ? "The sidecar creates the one in its MONGODB_USERNAME"
                            : "To enable authentication: --auth"));
      }
      return List.copyOf(lines);
    }

    /**
     * The scripts of a mount, as far as the manifests show them. Otherwise the mount's own path.
     */
    private static List<String> scripts(DeclaredSet set, String path) {
      String directory = path.endsWith("/") ? path : path + "/";
      List<String> files =
          set.member().mount(set.pod(), directory + "script").stream()
              .filter(mount -> !Json.has(mount.mount(), "subPath"))
              .map(mount -> mount.volume().path("configMap"))
              .filter(source -> !source.has("items"))
              .flatMap(
                  source -> set.template().configMaps().find(Json.text(source, "name")).stream())
              .flatMap(configMap -> Fields.strings(configMap, "data").keySet().stream())
              .filter(name -> name.endsWith(".js") || name.endsWith(".sh"))
              .sorted()
              .map(name -> directory + name)
              .toList();
      return files.isEmpty() ? List.of(path) : files;
    }
  }
}
