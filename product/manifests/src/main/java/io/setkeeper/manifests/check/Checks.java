package io.setkeeper.manifests.check;

import io.setkeeper.manifests.model.DeclaredSet;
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
          new VariableCheck(),
          new InitiatorCheck(),
          new InitDataCheck(),
          new ServiceCheck(),
          new LabelCheck(),
          new PodNetworkCheck(),
          new AccessCheck(),
          new KeyFileCheck(),
          new AccessCheck.OfCaChange(),
          new UserCheck(),
          new ShellCheck(),
          new StorageClassCheck(),
          new VolumeCheck(),
          new BackupCheck(),
          new BackupCheck.OfImage(),
          new UpdateCheck(),
          new EvictionCheck(),
          new ClientCheck(),
          new ExternalCheck(),
          new Ipv6Check(),
          new MeshCheck(),
          new PodSecurityCheck(),
          new MaintenanceCheck(),
          new ClusterPartsCheck(),
          new ClusterRoleCheck(),
          new ClusterAccessCheck());

  private static final List<Check> FOR_ROUTERS =
      List.of(
          new RouterCheck(),
          new ServiceCheck(),
          new LabelCheck(),
          new KeyFileCheck(),
          new EvictionCheck(),
          new ClientCheck(),
          new ExternalCheck(),
          new Ipv6Check(),
          new PodSecurityCheck(),
          new ClusterPartsCheck(),
          new ClusterRoleCheck(),
          new ClusterAccessCheck());

  /** The checks that have the findings of {@link #IN_SANDBOX} and {@link #OF_FILES}. */
  private static final List<Check> FOR_SANDBOX =
      List.of(
          new OperatorCheck(),
          new CommandCheck(),
          new SidecarCheck(),
          new VariableCheck(),
          new InitiatorCheck(),
          new ServiceCheck(),
          new LabelCheck(),
          new PodNetworkCheck(),
          new AccessCheck(),
          new KeyFileCheck(),
          new ShellCheck(),
          new VolumeCheck(),
          new ClusterPartsCheck(),
          new ClusterRoleCheck(),
          new ClusterAccessCheck());

  /** The findings that matter for the files of a sandbox, and not for the objects in it. */
  public static final Set<String> OF_FILES = Set.of("api-version", "key-file", "unknown-variable");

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
          RouterCheck.CONFIG_DB,
          ClusterPartsCheck.NAME,
          ClusterRoleCheck.USERS,
          ClusterAccessCheck.KEY,
          ClusterAccessCheck.TLS,
          ValueTypeCheck.QUOTED,
          ValueTypeCheck.UNQUOTED);

  private Checks() {}

  /** The findings for every replica set and for the routers of sharded clusters, errors first. */
  public static List<Finding> run(Scope scope) {
    Scope seen =
        new Scope(
            scope.objects().withVariables(),
            scope.complete(),
            scope.kubernetes(),
            scope.storageClasses());
    UnmanagedSets unmanaged = new UnmanagedSets(seen.objects());
    List<DeclaredSet> sets =
        seen.objects().sets().filter(set -> !unmanaged.covers(set.item())).toList();
    return sorted(
        scope,
        Stream.concat(
            Stream.concat(unmanaged.findings().stream(), ofRouters(seen)),
            sets.stream()
                .flatMap(set -> ALL.stream().flatMap(check -> findings(check, set, seen, scope)))));
  }

  private static Stream<Finding> ofRouters(Scope scope) {
    return scope
        .objects()
        .routers()
        .flatMap(routers -> FOR_ROUTERS.stream().flatMap(check -> check.findings(routers, scope)));
  }

  /** A check runs again, on the set as it is written, only if it recommends {@code modernize}. */
  private static Stream<Finding> findings(Check check, DeclaredSet set, Scope seen, Scope written) {
    return check
        .findings(set, seen)
        .map(
            it ->
                recommendsModernize(it) && asWritten(check, set, written).noneMatch(it::equals)
                    ? byHand(it)
                    : it);
  }

  private static boolean recommendsModernize(Finding finding) {
    return finding.remedy().contains("setkeeper modernize")
        && !finding.check().equals("no-sidecar");
  }

  private static Stream<Finding> asWritten(Check check, DeclaredSet set, Scope written) {
    return written
        .objects()
        .sets()
        .filter(it -> it.name().equals(set.name()))
        .flatMap(it -> check.findings(it, written));
  }

  private static List<Finding> sorted(Scope scope, Stream<Finding> ofSets) {
    return Stream.of(
            ApiVersionCheck.ofObjects(scope),
            ValueTypeCheck.ofObjects(scope),
            StorageClassCheck.ofClasses(scope),
            ofSets)
        .flatMap(findings -> findings)
        .distinct()
        .sorted(Comparator.comparing(Finding::severity))
        .toList();
  }

  /** A fault in a variable from a ConfigMap or a Secret, which {@code modernize} does not edit. */
  private static Finding byHand(Finding finding) {
    return new Finding(
        finding.check(),
        finding.severity(),
        finding.file(),
        finding.object(),
        finding.problem(),
        "Correct it in the ConfigMap or Secret from which the container takes its variables");
  }

  /**
   * The findings that matter in a sandbox. It runs old manifests as they are: it sets mongod's
   * address, and leaves out options that are refused.
   */
  public static List<Finding> runInSandbox(Scope scope) {
    return runBeforeSandbox(scope).stream().filter(f -> IN_SANDBOX.contains(f.check())).toList();
  }

  /** The same for files from which a sandbox is about to create objects. */
  public static List<Finding> runBeforeSandbox(Scope scope) {
    Stream<Finding> ofSets =
        scope
            .objects()
            .sets()
            .flatMap(set -> FOR_SANDBOX.stream().flatMap(check -> check.findings(set, scope)));
    return sorted(scope, Stream.concat(ofSets, ofRouters(scope))).stream()
        .filter(f -> IN_SANDBOX.contains(f.check()) || OF_FILES.contains(f.check()))
        .toList();
  }
}
