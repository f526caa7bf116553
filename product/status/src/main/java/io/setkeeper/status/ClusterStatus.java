package io.setkeeper.status;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.sharding.ClusterSnapshot;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.mongodb.backup.RecoveryTime;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.repository.sharding.ClusterBackups;
import io.setkeeper.status.problem.Problems;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.status.risk.MissingSafeguards;
import io.setkeeper.status.vitals.CertificateStatus;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The status of a sharded cluster. Pure.
 *
 * @param sets the config servers, then the shards
 * @param backups empty until the config servers report on theirs
 * @param connection the connection string for clients on this machine, once there is a proxy
 * @param diagnosis the problems with TLS, credentials, missing objects and stalled routers
 */
public record ClusterStatus(
    Instant at,
    Routing routing,
    List<ClusterSet> sets,
    Optional<ClusterBackups> backups,
    Optional<String> connection,
    List<Diagnostic> diagnosis)
    implements DeploymentStatus {
  public ClusterStatus {
    sets = List.copyOf(sets);
    diagnosis = List.copyOf(diagnosis);
  }

  ClusterStatus with(List<ClusterSet> diagnosed, List<Diagnostic> found) {
    return new ClusterStatus(at, routing, diagnosed, backups, connection, found);
  }

  /** The index builds of its replica sets that no warning names. */
  public List<String> buildLines() {
    return needed().flatMap(it -> it.state().vitals().buildLines().stream()).toList();
  }

  /** The warnings about the vital signs of its replica sets. One that they share appears once. */
  public List<Diagnostic> vitalWarnings() {
    return needed().flatMap(it -> it.state().vitals().warnings().stream()).distinct().toList();
  }

  /** The certificates, which all parts share. */
  public CertificateStatus certificate() {
    return config().map(it -> it.state().vitals().certificate()).orElse(CertificateStatus.UNKNOWN);
  }

  @Override
  public List<String> warnings() {
    ClusterWarnings own = new ClusterWarnings(this);
    return Stream.of(
            Problems.grouped(problems()).stream().map(Diagnostic::cause),
            needed().flatMap(it -> it.state().warnings().stream()),
            own.risks().stream().map(Diagnostic::cause),
            MissingSafeguards.known(own.open()).map(Diagnostic::cause))
        .flatMap(it -> it)
        .distinct()
        .toList();
  }

  /** The warnings about the backups of its replica sets. */
  public List<Diagnostic> backupWarnings() {
    return needed()
        .flatMap(set ->
            set.status().backup().stream()
                .flatMap(it -> it.warnings().stream())
                .map(it -> it.withCause(set.name() + ": " + it.cause())))
        .toList();
  }

  public ShardedCluster cluster() {
    return routing.cluster();
  }

  public ClusterSnapshot snapshot() {
    return routing.snapshot();
  }

  public List<RouterStatus> routers() {
    return routing.routers();
  }

  /** The set of a StatefulSet. */
  public Optional<ClusterSet> set(String statefulSet) {
    return sets.stream().filter(it -> it.name().equals(statefulSet)).findFirst();
  }

  /** The config servers. */
  public Optional<ClusterSet> config() {
    return sets.stream().filter(it -> it.role() == ClusterRole.CONFIG).findFirst();
  }

  /** The pod whose sidecar adds and drains shards. */
  public Optional<String> coordinator() {
    return config().flatMap(it -> it.status().primary());
  }

  /**
   * Whether all sets are healthy, all routers answer, every shard is added and has its StatefulSet,
   * and the coordinator refuses nothing.
   */
  @Override
  public boolean healthy() {
    return issues().isEmpty();
  }

  /** Whether only {@linkplain SetStatus#isChanging changing} sets keep it from being healthy. */
  public boolean isChanging() {
    return !healthy() && issues().size() == needed().filter(it -> it.status().isChanging()).count();
  }

  /** Why it is not healthy, in a few words each. */
  public List<String> issues() {
    return Stream.of(setIssues(), routing.issues().stream(), Problems.impairments(diagnosis))
        .flatMap(it -> it)
        .toList();
  }

  /** The sets that are not healthy, with the reason. */
  private Stream<String> setIssues() {
    return needed()
        .filter(it -> !it.status().healthy())
        .map(it -> it.name() + ": " + it.status().obstacle());
  }

  /** The issues of its sets and routers that none of its problems explains. */
  public Stream<String> symptoms() {
    return Stream.concat(
        needed()
            .filter(it -> !it.status().healthy())
            .flatMap(
                it -> new Symptoms(it.state()).obstacle().map((it.name() + ": ")::concat).stream()),
        routing.routerIssuesBeside(
            Stream.concat(problems().stream(), diagnosis.stream()).toList()));
  }

  /** Whether all its StatefulSets are scaled to zero. */
  public boolean isStopped() {
    return config().isPresent()
        && routing.wantedRouters() == 0
        && sets.stream().allMatch(it -> it.state().isStopped());
  }

  @Override
  public boolean isSuspended() {
    // An in-place restore stops all parts, and starts them again.
    return needed().anyMatch(it -> it.state().isSuspended())
        && problems().stream().noneMatch(it -> it.is(StatusCode.IN_PLACE_SWITCH));
  }

  @Override
  public String obstacle() {
    return issues().stream().findFirst().orElse("");
  }

  @Override
  public List<UserStatus> users() {
    return config().map(it -> it.status().users()).orElse(List.of());
  }

  @Override
  public List<Diagnostic> problems() {
    // An in-place restore stops all parts, and starts them again.
    Optional<Diagnostic> switching =
        needed()
            .flatMap(it -> it.status().problems().stream())
            .filter(it -> it.is(StatusCode.IN_PLACE_SWITCH))
            .findFirst();
    if (switching.isPresent()) {
      return List.of(switching.get());
    }
    Stream<Diagnostic> ofSets = needed().flatMap(it -> it.status().problems().stream());
    if (isStopped()) {
      return Stream.concat(
              diagnosis.stream(), Stream.of(new ClusterProblems(routing).stopped(ofSets)))
          .toList();
    }
    // Routers refuse a caller without credentials too, and can't answer without config servers.
    List<Diagnostic> ofRouting =
        config().filter(it -> it.lacksCredentials() || it.state().isStopped()).isPresent()
            ? routing.podProblems()
            : routing.problems();
    Stream<Diagnostic> ofConfig =
        config()
            .filter(it -> coordinator().isEmpty() && !it.lacksCredentials() && !it.lacksReport())
            .filter(it -> !it.hasPodIn(diagnosis) && !it.state().isStopped())
            .map(it -> new ClusterProblems(routing).withoutPrimary(it.set()))
            .stream();
    return Problems.rootCauses(
            Stream.of(diagnosis.stream(), ofSets, ofConfig, ofRouting.stream()).flatMap(it -> it))
        .stream()
        .filter(it -> !isExplainedRouter(it))
        .toList();
  }

  /** A router that can't be queried adds nothing to a problem of a Secret. */
  private boolean isExplainedRouter(Diagnostic problem) {
    return problem.is(StatusCode.UNREADABLE)
        && routers().stream().anyMatch(it -> problem.object().equals("pod/" + it.pod().name()))
        && diagnosis.stream().anyMatch(it -> it.object().startsWith("secret/"));
  }

  /** The versions of all mongods and routers. */
  public MongodVersion mongodb() {
    return new MongodVersion(
        Stream.concat(
                needed().flatMap(it -> it.status().mongodb().versions().stream()),
                routers().stream().flatMap(it -> it.version().stream()))
            .distinct()
            .sorted()
            .toList(),
        false);
  }

  /** What can be restored, and what the restore tests have said; empty if no set has backups. */
  public Optional<String> restorable(ZoneId zone) {
    if (needed().allMatch(it -> it.status().backup().isEmpty())) {
      return Optional.empty();
    }
    if (hasSetWithoutPods()) {
      return Optional.of(
          "A replica set has no pod that reports on its backups. See what can be restored: "
              + routing.command("backup list"));
    }
    List<String> unconfirmed =
        needed()
            .flatMap(set ->
                set
                    .status()
                    .backup()
                    .map(BackupStatus::report)
                    .filter(it -> BackupStatus.isUnconfirmed(it, at))
                    .map(it -> new ReportText(at, zone).unconfirmed(set.name(), it))
                    .stream())
            .toList();
    if (!unconfirmed.isEmpty()) {
      return Optional.of(String.join(" ", unconfirmed));
    }
    String lack =
        config().flatMap(it -> it.status().backup()).isPresent()
            ? " yet: its config servers have not reported on their backups."
            : ": its config servers have no backups.";
    return Optional.of(
        backups
            .map(it -> it.sentence(new ReportText(at, zone)) + assurances())
            .orElse("The cluster %s can't be restored%s".formatted(cluster().name(), lack)));
  }

  /** The estimate of the replica set whose restore takes longest; empty unless all have one. */
  public Optional<RecoveryTime> recovery() {
    List<RecoveryTime> all =
        needed()
            .flatMap(it -> it.status().backup().stream())
            .flatMap(it -> it.report().recovery().stream())
            .toList();
    return all.stream()
        .max(Comparator.comparing(RecoveryTime::estimate))
        .filter(_ -> all.size() == needed().count());
  }

  /** The config servers check the repository for all sets. */
  private String assurances() {
    return config().flatMap(it -> it.status().backup()).stream()
        .flatMap(it -> ReportText.assurances(it.report().withRecovery(recovery())).stream())
        .map(" "::concat)
        .collect(Collectors.joining());
  }

  private boolean hasSetWithoutPods() {
    return config().filter(it -> !it.state().pods().isEmpty()).isEmpty()
        || backups.stream()
            .flatMap(it -> it.topology().shardsAt(Topology.OPEN).stream())
            .anyMatch(shard ->
                set(shard.statefulSet()).filter(it -> !it.state().pods().isEmpty()).isEmpty());
  }

  /** The sets that count for its health. */
  public Stream<ClusterSet> needed() {
    return sets.stream().filter(it -> routing.needs(it.name()));
  }
}
