package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.diagnostic.DiagnosticCode;
import io.setkeeper.manifests.CheckCode;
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
          new CaChangeCheck(),
          new UserCheck(),
          new ShellCheck(),
          new RestartProbeCheck(),
          new StorageClassCheck(),
          new VolumeCheck(),
          new BackupCheck(),
          new BackupImageCheck(),
          new UpdateCheck(),
          new EvictionCheck(),
          new ClientCheck(),
          new ExternalCheck(),
          new Ipv6Check(),
          new MeshCheck(),
          new ReloaderCheck(),
          new PodSecurityCheck(),
          new MaintenanceCheck(),
          new OplogCheck(),
          new CacheCheck(),
          new DelayCheck(),
          new ClusterPartsCheck(),
          new ClusterRoleCheck(),
          new ClusterAccessCheck());

  private static final List<Check> FOR_ROUTERS =
      List.of(
          new RouterCheck(),
          new OptionCheck(),
          new ServiceCheck(),
          new LabelCheck(),
          new KeyFileCheck(),
          new EvictionCheck(),
          new ClientCheck(),
          new ExternalCheck(),
          new Ipv6Check(),
          new ReloaderCheck(),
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
  public static final Set<DiagnosticCode> OF_FILES =
      Set.of(CheckCode.API_VERSION, CheckCode.KEY_FILE, CheckCode.UNKNOWN_VARIABLE);

  private static final Set<DiagnosticCode> IN_SANDBOX =
      Set.of(
          CheckCode.HEADLESS_SERVICE,
          CheckCode.HOST_NETWORK,
          CheckCode.MISSING_SHELL,
          CheckCode.NO_SIDECAR,
          CheckCode.NO_VOLUME,
          CheckCode.OPERATOR,
          CheckCode.SECOND_INITIATOR,
          CheckCode.SELECTOR,
          CheckCode.SERVICE,
          CheckCode.SERVICE_SELECTOR,
          CheckCode.SET_NAME,
          CheckCode.SHARED_CLAIM,
          CheckCode.SIDECAR_LABELS,
          CheckCode.SIDECAR_PORT,
          CheckCode.SIDECAR_SERVICE,
          CheckCode.TWO_SIDECARS,
          CheckCode.CONFIGDB,
          CheckCode.CLUSTER_PARTS,
          CheckCode.CLUSTER_USERS,
          CheckCode.CLUSTER_KEY,
          CheckCode.CLUSTER_TLS,
          CheckCode.QUOTED_VALUE,
          CheckCode.UNQUOTED_VALUE);

  private Checks() {}

  /** The findings for every replica set and for the routers of sharded clusters, errors first. */
  public static List<Diagnostic> run(Scope scope) {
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
            Stream.of(
                    unmanaged.findings().stream(),
                    ofRouters(seen),
                    scope
                        .objects()
                        .sets()
                        .flatMap(it -> BackupSettingCheck.ofSet(it, scope.objects())))
                .flatMap(it -> it),
            sets.stream()
                .flatMap(set -> ALL.stream().flatMap(check -> findings(check, set, seen, scope)))));
  }

  private static Stream<Diagnostic> ofRouters(Scope scope) {
    return scope
        .objects()
        .routers()
        .flatMap(routers -> FOR_ROUTERS.stream().flatMap(check -> check.findings(routers, scope)));
  }

  /** A check runs again, on the set as it is written, only if it recommends {@code modernize}. */
  private static Stream<Diagnostic> findings(
      Check check, DeclaredSet set, Scope seen, Scope written) {
    return check
        .findings(set, seen)
        .map(it ->
            recommendsModernize(it) && asWritten(check, set, written).noneMatch(it::equals)
                ? byHand(it)
                : it);
  }

  private static boolean recommendsModernize(Diagnostic finding) {
    return finding.remedy().contains("setkeeper modernize") && !finding.is(CheckCode.NO_SIDECAR);
  }

  private static Stream<Diagnostic> asWritten(Check check, DeclaredSet set, Scope written) {
    return written
        .objects()
        .sets()
        .filter(it -> it.name().equals(set.name()))
        .flatMap(it -> check.findings(it, written));
  }

  private static List<Diagnostic> sorted(Scope scope, Stream<Diagnostic> ofSets) {
    return Stream.of(
            ApiVersionCheck.ofObjects(scope),
            ValueTypeCheck.ofObjects(scope),
            StorageClassCheck.ofClasses(scope),
            ofSets)
        .flatMap(findings -> findings)
        .distinct()
        .sorted(Comparator.comparing(Diagnostic::severity))
        .toList();
  }

  /** A fault in a variable from a ConfigMap or a Secret, which {@code modernize} does not edit. */
  private static Diagnostic byHand(Diagnostic finding) {
    return finding.withRemedy(
        "Correct it in the ConfigMap or Secret from which the container takes its variables");
  }

  /**
   * The findings that matter in a sandbox. It runs old manifests as they are: it sets mongod's
   * address, and leaves out options that are refused.
   */
  public static List<Diagnostic> runInSandbox(Scope scope) {
    return runBeforeSandbox(scope).stream().filter(f -> IN_SANDBOX.contains(f.code())).toList();
  }

  /** The same for files from which a sandbox is about to create objects. */
  public static List<Diagnostic> runBeforeSandbox(Scope scope) {
    Stream<Diagnostic> ofSets =
        scope
            .objects()
            .sets()
            .flatMap(set -> FOR_SANDBOX.stream().flatMap(check -> check.findings(set, scope)));
    return sorted(scope, Stream.concat(ofSets, ofRouters(scope))).stream()
        .filter(f -> IN_SANDBOX.contains(f.code()) || OF_FILES.contains(f.code()))
        .toList();
  }
}
