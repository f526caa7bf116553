package io.setkeeper.manifests.check;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** All checks, in the order in which a person would fix what they find. */
public final class Checks {
  private static final List<Check> ALL =
      List.of(
          new OperatorCheck(),
          new CommandCheck(),
          new VersionCheck(),
          new OptionCheck(),
          new SidecarCheck(),
          new InitiatorCheck(),
          new InitDataCheck(),
          new ServiceCheck(),
          new LabelCheck(),
          new PodNetworkCheck(),
          new AccessCheck(),
          new ShellCheck(),
          new StorageClassCheck(),
          new VolumeCheck(),
          new BackupCheck(),
          new EvictionCheck(),
          new ClientCheck(),
          new PodSecurityCheck());

  private static final Set<String> IN_SANDBOX =
      Set.of(
          "headless-service",
          "host-network",
          "missing-shell",
          "no-sidecar",
          "no-volume",
          "operator",
          "second-initiator",
          "selector",
          "service",
          "service-selector",
          "set-name",
          "shared-claim",
          "sidecar-labels",
          "sidecar-port",
          "sidecar-service",
          "two-sidecars",
          ValueTypeCheck.QUOTED,
          ValueTypeCheck.UNQUOTED);

  private Checks() {}

  /** The findings for every replica set, errors first. */
  public static List<Finding> run(Scope scope) {
    return Stream.of(
            ValueTypeCheck.ofObjects(scope),
            StorageClassCheck.ofClasses(scope),
            scope
                .objects()
                .sets()
                .flatMap(set -> ALL.stream().flatMap(check -> check.findings(set, scope))))
        .flatMap(findings -> findings)
        .distinct()
        .sorted(Comparator.comparing(Finding::severity))
        .toList();
  }

  /**
   * The findings that matter in a sandbox. It runs old manifests as they are: it sets mongod's
   * address, and leaves out options that are refused.
   */
  public static List<Finding> runInSandbox(Scope scope) {
    return run(scope).stream().filter(f -> IN_SANDBOX.contains(f.check())).toList();
  }
}
