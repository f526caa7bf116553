package io.setkeeper.status;

import static java.util.stream.Collectors.toUnmodifiableMap;

import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.loop.DryRun;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.quorum.NodeFailure;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.CloudIdentity;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.BackupIdentity;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.remote.cluster.SetReader;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.status.backup.IdentityReader;
import io.setkeeper.status.backup.SetBackups;
import io.setkeeper.status.diagnosis.DiagnosisReader;
import io.setkeeper.status.diagnosis.Target;
import io.setkeeper.status.external.ExternalWarnings;
import io.setkeeper.status.migration.MigrationStatus;
import io.setkeeper.status.problem.ProblemReader;
import io.setkeeper.status.problem.Problems;
import io.setkeeper.status.problem.RemedyCommands;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.status.risk.MissingSafeguards;
import io.setkeeper.status.risk.NodeZones;
import io.setkeeper.status.risk.Risks;
import io.setkeeper.status.risk.VersionRisk;
import io.setkeeper.status.standby.StandbyStatus;
import io.setkeeper.status.vitals.CertificateStatus;
import io.setkeeper.status.vitals.SetVitals;
import io.setkeeper.status.vitals.VitalsReader;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The reader of one replica set's status. Each call reads it again. */
public final class StatusReader implements DeploymentReader {
  private final Kube kube;
  private final RuntimeTarget runtime;
  private final MongoSet set;
  private final MemberSource reader;
  private final ProblemReader problems;
  private final DiagnosisReader diagnosis;
  private final VitalsReader vitals;
  private final NodeZones zones;
  private final ExternalWarnings external;
  private final ReportedVersions versions;
  private final IdentityReader identity;
  private final InstantSource clock;
  private Optional<Snapshot> last = Optional.empty();
  private Optional<ApiObjects> objects = Optional.empty();

  /** The Kubernetes objects of a set, as the API server has them. */
  public record ApiObjects(ObjectNode statefulSet, List<JsonNode> pods, List<JsonNode> pvcs) {}

  /**
   * Opens a reader. It sends no request to the members yet.
   *
   * @param set an existing set
   * @param access the credentials and TLS settings for the mongods
   */
  public StatusReader(
      Kube kube, RuntimeTarget runtime, MongoSet set, MongodAccess access, InstantSource clock) {
    this(
        kube,
        runtime,
        set,
        new MemberSource.Queried(kube, set, SetReader.open(kube, runtime, set, access)),
        clock);
  }

  StatusReader(
      Kube kube, RuntimeTarget runtime, MongoSet set, MemberSource reader, InstantSource clock) {
    this.kube = kube;
    this.runtime = runtime;
    this.set = set;
    this.reader = reader;
    this.problems = new ProblemReader(kube, runtime, set.namespace());
    this.diagnosis = new DiagnosisReader(kube, runtime, set.namespace());
    this.vitals = new VitalsReader(kube, runtime, set, reader::vitalSigns);
    this.zones = new NodeZones(kube);
    this.external = new ExternalWarnings(kube, pod -> reader.send(pod, Mongods::protection));
    this.versions = new ReportedVersions(reader::version);
    this.identity = new IdentityReader(kube);
    this.clock = clock;
  }

  /** Opens a reader with the credentials and TLS settings of this process's environment. */
  public static StatusReader open(MongoDeployment.ReplicaSet it) {
    return open(it, it.access());
  }

  /** Opens a reader with settings that the user has given. */
  public static StatusReader open(MongoDeployment.ReplicaSet it, MongodAccess access) {
    return Access.using(
        () -> new StatusReader(it.kube(), it.runtime(), it.set(), access, InstantSource.system()));
  }

  @Override
  public StatusSnapshot read() {
    List<JsonNode> own = set.pods(kube);
    List<PodInfo> pods = own.stream().map(PodInfo::of).sorted(PodInfo.BY_ORDINAL).toList();
    List<JsonNode> ownPvcs =
        reader.pvcs().stream().filter(pvc -> set.ownsPvc(Json.name(pvc))).toList();
    Map<String, String> pvcs =
        ownPvcs.stream()
            .collect(toUnmodifiableMap(Json::name, c -> Json.text(c, "status", "phase")));
    Optional<ObjectNode> statefulSet = kube.find(set.ref());
    objects = statefulSet.map(it -> new ApiObjects(it, own, ownPvcs));
    int wanted = statefulSet.map(it -> new StatefulSetObject(it).replicas()).orElse(0);
    Snapshot snapshot = reader.snapshot();
    last = Optional.of(snapshot);
    SetStatus status =
        withVersions(assess(snapshot, pods), statefulSet, own, snapshot)
            .withOpen(statefulSet.map(it -> missingSafeguards(it, own, snapshot)).orElse(List.of()))
            .withUsers(UserStatus.of(snapshot.users()))
            .withCluster(statefulSet.flatMap(it -> new StatefulSetObject(it).cluster()))
            .withBackup(
                statefulSet
                    .filter(it -> BackupContainer.in(it).isPresent())
                    .map(it -> backup(it, own, snapshot)));
    List<String> outside =
        statefulSet.map(it -> external.read(it, snapshot, clock.instant())).orElse(List.of());
    return new StatusSnapshot(
        wanted,
        pods,
        pvcs,
        withSyncs(withProblems(status, snapshot), own)
            .withRisks(risks(status, snapshot, own).withExternal(outside))
            .withMigration(
                MigrationStatus.of(
                    snapshot,
                    status.mongodb().versions(),
                    new RemedyCommands(runtime, set.namespace()))),
        runtime.connection(set, pods.stream().map(PodInfo::name).toList()));
  }

  @Override
  public StatusSnapshot diagnose() {
    return diagnosed(read());
  }

  /** Reads only what a list of many sets shows: the health, versions, problems and vital signs. */
  public StatusSnapshot summarize() {
    List<JsonNode> own = set.pods(kube);
    List<PodInfo> pods = own.stream().map(PodInfo::of).sorted(PodInfo.BY_ORDINAL).toList();
    Snapshot snapshot = reader.snapshot();
    last = Optional.of(snapshot);
    SetStatus status =
        withVersions(assess(snapshot, pods), kube.find(set.ref()), own, snapshot)
            .withUsers(UserStatus.of(snapshot.users()));
    return diagnosed(
        new StatusSnapshot(
            set.replicas(),
            pods,
            Map.of(),
            withSyncs(withProblems(status, snapshot), own),
            Optional.empty()));
  }

  private SetStatus assess(Snapshot snapshot, List<PodInfo> pods) {
    Instant now = clock.instant();
    DryRun run = reader.decide(snapshot, pods, now);
    return Assessment.of(set, run, pods, now, runtime::rssMiB)
        .withStandby(
            StandbyStatus.of(
                run.snapshot(), run.decision(), new RemedyCommands(runtime, set.namespace())));
  }

  private SetStatus withVersions(
      SetStatus status, Optional<ObjectNode> statefulSet, List<JsonNode> own, Snapshot snapshot) {
    MongodVersion mongodb = MongodVersion.of(set, own, pod -> versions.of(snapshot, pod));
    return status
        .withMongodb(mongodb)
        .withVersionRisk(
            statefulSet
                .filter(_ -> !mongodb.standIn())
                .flatMap(it -> VersionRisk.of(runtime, it, mongodb.versions(), clock.instant())));
  }

  private StatusSnapshot diagnosed(StatusSnapshot state) {
    List<Diagnostic> found =
        new ArrayList<>(diagnosis.read(List.of(set), targets(), clock.instant()));
    found.addAll(lostUsers());
    return state
        .with(vitals(diagnosis.certificate()))
        .with(
            state
                .status()
                .doubtingUsers(found)
                .withProblems(
                    Problems.rootCauses(
                        Stream.concat(found.stream(), state.status().problems().stream()))));
  }

  /** The declared users that the last reading lacks. */
  List<Diagnostic> lostUsers() {
    return UserOutput.problems(
        snapshot().users(), set.name(), new RemedyCommands(runtime, set.namespace()));
  }

  /** The vital signs of the members of the last reading. */
  SetVitals vitals(CertificateStatus certificate) {
    return vitals.read(snapshot(), certificate, clock.instant());
  }

  /** The object with the sidecar's password, if this pod's mongod rejects that password. */
  public Optional<String> rejectedPassword(Pod pod) {
    List<Target> asked = List.of(new Target(pod, Optional.empty(), true, reader));
    return diagnosis.read(List.of(set), asked, clock.instant()).stream()
        .filter(it -> it.is(StatusCode.PASSWORD_REJECTED))
        .map(Diagnostic::object)
        .findFirst();
  }

  /** The pods of the last reading, for a diagnosis. */
  public List<Target> targets() {
    return Target.of(snapshot(), reader);
  }

  /** What the members reported when the state was read last. */
  public Snapshot snapshot() {
    return last.orElseGet(reader::snapshot);
  }

  /** The objects of the last read; empty before the first one, or if the StatefulSet is gone. */
  public Optional<ApiObjects> objects() {
    return objects;
  }

  /**
   * Sends something to the mongod of one pod.
   *
   * @param request returns empty if there was no answer
   */
  public <T> Optional<T> send(Pod pod, BiFunction<Mongods, HostPort, Optional<T>> request) {
    return reader.send(pod, request);
  }

  private BackupStatus backup(JsonNode statefulSet, List<JsonNode> own, Snapshot snapshot) {
    BackupReport report = SetBackups.report(own.stream());
    String target = new StatefulSetObject(statefulSet).deployment();
    int replicas = new StatefulSetObject(statefulSet).replicas();
    BackupFaults faults =
        new BackupFaults(report, BackupFaults.podsOf(snapshot), replicas, clock.instant());
    String backupNow = new RemedyCommands(runtime, set.namespace()).setkeeper("backup now", target);
    List<Diagnostic> warnings = new ArrayList<>(faults.warnings(backupNow));
    faults.withoutSpareMember(statefulSet, snapshot.ownMongod()).ifPresent(warnings::add);
    return BackupStatus.of(
            set.setName(),
            report,
            MongoSet.template(kube, statefulSet),
            snapshot.ownMongod() instanceof Mongod.InSet in ? in.compatibility() : Optional.empty(),
            new ReportText(clock.instant(), ZoneId.systemDefault()))
        .withWarnings(warnings)
        .withTrustedNamespace(
            PodTemplate.of(statefulSet)
                .backup()
                .flatMap(BackupIdentity::storage)
                .map(_ -> CloudIdentity.restoreNamespace(Json.namespace(statefulSet))))
        .withNeedsAccount(identity.isUsed(statefulSet, own, clock.instant()));
  }

  private List<Diagnostic> missingSafeguards(
      JsonNode statefulSet, List<JsonNode> own, Snapshot snapshot) {
    PodTemplate template = MongoSet.template(kube, statefulSet);
    Map<String, Optional<? extends JsonNode>> read = new HashMap<>();
    ConfigMaps once = name -> read.computeIfAbsent(name, template.configMaps()::find);
    List<PodTemplate> templates =
        Stream.concat(Stream.of(template.spec()), own.stream().map(pod -> pod.path("spec")))
            .map(spec -> new PodTemplate(spec, once))
            .toList();
    return new MissingSafeguards(
            templates,
            new StatefulSetObject(statefulSet).deployment() + runtime.options(set.namespace()),
            MissingSafeguards.Installation.of(statefulSet, runtime.isLocal()))
        .find(() -> reportedAuthMode(snapshot)).stream()
            .map(it -> snapshot.join().isPresent() ? MissingSafeguards.duringMigration(it) : it)
            .toList();
  }

  private Optional<AuthMode> reportedAuthMode(Snapshot snapshot) {
    return snapshot
        .selfPod()
        .filter(_ -> snapshot.ownMongod() instanceof Mongod.InSet)
        .flatMap(pod -> reader.send(pod, (mongods, at) -> mongods.authCommands(at).mode()));
  }

  /** A sandbox is one machine by design. */
  private Risks risks(SetStatus status, Snapshot snapshot, List<JsonNode> own) {
    if (runtime.isLocal()) {
      return Risks.NONE;
    }
    Snapshot seen =
        status
            .primary()
            .map(snapshot::seenFrom)
            .orElseGet(
                () -> DryRun.ofSet(snapshot, Policy.of(set.setName()), clock.instant()).snapshot());
    RemedyCommands commands = new RemedyCommands(runtime, set.namespace());
    return Risks.read(kube, commands, set.name(), zones.addTo(seen), own);
  }

  private SetStatus withSyncs(SetStatus status, List<JsonNode> own) {
    return status.syncing(
        own.stream()
            .flatMap(
                it -> MemberSync.read(kube, new PodObject(it), status, clock.instant()).stream())
            .toList());
  }

  /** Nothing more is read about a healthy set, unless a node does not report, or a disk is slow. */
  private SetStatus withProblems(SetStatus status, Snapshot snapshot) {
    Instant now = clock.instant();
    if (status.healthy()
        && NodeFailure.of(snapshot, now).isEmpty()
        && snapshot.pods().stream().allMatch(it -> it.condition().isEmpty())) {
      return status;
    }
    boolean formed = !status.members().isEmpty();
    return status.withProblems(
        Stream.concat(
                reader.problems(),
                problems
                    .of(
                        set,
                        status.keeper().decision(),
                        formed,
                        snapshot,
                        pod -> reader.send(pod, Mongods::isTooStale),
                        now)
                    .stream())
            // The pods of a standby are ready only while they replicate.
            .filter(it -> !(status.isCutOff() && it.is(StatusCode.PROBE_FAILED)))
            .toList());
  }

  @Override
  public void close() {
    reader.close();
  }
}
