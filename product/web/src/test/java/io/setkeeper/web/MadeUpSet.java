package io.setkeeper.web;

import io.setkeeper.core.backup.SeedReport;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.loop.DryRun;
import io.setkeeper.core.state.AccessFailure;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.MongodContainer;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Placement;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.operations.inventory.UnfinishedOperation;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.KubeContext;
import io.setkeeper.remote.cluster.KubernetesTarget;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.restore.DeploymentInventory;
import io.setkeeper.status.Assessment;
import io.setkeeper.status.MemberSync;
import io.setkeeper.status.MongodVersion;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.explain.SetExplanation;
import io.setkeeper.status.history.SetHistory;
import io.setkeeper.status.overview.SetRow;
import io.setkeeper.status.overview.SetSummary;
import io.setkeeper.status.problem.CredentialsProblem;
import io.setkeeper.status.problem.RemedyCommands;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.status.risk.VersionRisk;
import io.setkeeper.status.standby.StandbyStatus;
import io.setkeeper.status.vitals.SetVitals;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.testkit.TempDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** A set that no cluster has. The product's own code judges its snapshot. */
public final class MadeUpSet {
  public static final Instant NOW = Instant.parse("2026-12-10T08:30:00Z");

  private final String namespace;
  private final String name;
  private final List<MemberState> states;
  private final Map<Integer, Integer> sources = new HashMap<>();
  private final ObjectNode statefulSet = Json.object();
  private Optional<VersionRisk> versionRisk = Optional.empty();
  private SetVitals vitals = SetVitals.UNKNOWN;
  private List<Diagnostic> problems = List.of();
  private List<MemberSync> syncs = List.of();
  private List<Member> standby = List.of();
  private Optional<BackupReport> backups = Optional.of(MadeUpPast.VERIFIED);
  private Optional<Diagnostic> unreadable = Optional.empty();
  private int leaving;

  private final Map<Integer, Mongod.Unknown> failures = new HashMap<>();

  /** A healthy set whose second member is primary. */
  MadeUpSet(String namespace, String name, int size) {
    this.namespace = namespace;
    this.name = name;
    states = new ArrayList<>(Collections.nCopies(size, MemberState.SECONDARY));
    states.set(1, MemberState.PRIMARY);
    IntStream.range(0, size).forEach(id -> sources.put(id, id > 3 ? id % 3 : 1));
  }

  MadeUpSet with(int member, MemberState state) {
    states.set(member, state);
    return this;
  }

  MadeUpSet with(Diagnostic... all) {
    problems = List.of(all);
    return this;
  }

  MadeUpSet with(Optional<BackupReport> report) {
    backups = report;
    return this;
  }

  public MadeUpSet with(SetVitals read) {
    vitals = read;
    return this;
  }

  /** This is the active site, and its standby has one member, which is ten minutes behind. */
  public MadeUpSet withLaggingStandby() {
    standby =
        List.of(
            SiteRole.STANDBY.assign(
                Member.newcomer(states.size(), HostPort.parse(name + "-0.dr.example.org"))
                    .withHidden(true)));
    return this;
  }

  MadeUpSet seeding(int member, String progress) {
    syncs =
        List.of(
            new MemberSync(
                name + "-" + member, new SeedReport(SeedReport.Phase.RUNNING, progress)));
    return with(member, MemberState.DOWN);
  }

  /** The StatefulSet was scaled down by one, and its last member has not left yet. */
  MadeUpSet scalingDown() {
    leaving = 1;
    return this;
  }

  MadeUpSet partOf(String cluster) {
    Json.with(statefulSet, "metadata", "labels").put(Labels.CLUSTER, cluster);
    return this;
  }

  MadeUpSet annotated(String key, String value) {
    Json.with(statefulSet, "metadata", "annotations").put(key, value);
    return this;
  }

  /** The member runs, but can't be queried. */
  MadeUpSet withFailure(int member, String why, AccessFailure access) {
    failures.put(member, new Mongod.Unknown(why, false, access));
    return this;
  }

  /** The version table judges this version. */
  MadeUpSet running(String version) {
    Json.with(statefulSet, "metadata").put("name", name).put("namespace", namespace);
    versionRisk = VersionRisk.of(prod(), statefulSet, List.of(version), NOW);
    return this;
  }

  MadeUpSet withoutAuth() {
    unreadable = Optional.of(CredentialsProblem.of(set()));
    return this;
  }

  /** The history of a set in which nothing has happened. */
  SetHistory quietHistory() {
    return SetHistory.of(
        namespace, name, MadeUpPast.quiet(name, states.size()), true, NOW, List.of());
  }

  SetHistory history() {
    return SetHistory.of(namespace, name, MadeUpPast.history(name, states), true, NOW, List.of());
  }

  SetRow row() {
    List<PodInfo> pods = ids().map(this::info).toList();
    DryRun run = DryRun.of(snapshot(), Policy.of("rs0"), NOW);
    SetStatus status =
        Assessment.of(set(), snapshot(), pods, NOW, _ -> -1)
            .withStandby(
                StandbyStatus.of(snapshot(), run.decision(), new RemedyCommands(prod(), namespace)))
            .withMongodb(new MongodVersion(List.of("8.0.23"), false))
            .withVersionRisk(versionRisk)
            .withSyncs(syncs)
            .withProblems(problems);
    SetSummary.Health health =
        status.healthy() ? SetSummary.Health.HEALTHY : SetSummary.Health.UNHEALTHY;
    int ready = (int) pods.stream().filter(PodInfo::isReady).count();
    StatusSnapshot state =
        new StatusSnapshot(states.size(), pods, Map.of(), status, Optional.empty(), vitals);
    return unreadable
        .map(it ->
            new SetRow(
                new SetSummary(
                    set(),
                    ready,
                    backups.isPresent(),
                    backups,
                    List.of(),
                    SetSummary.Health.UNKNOWN,
                    Optional.of(it.withCause("its mongods require authentication")),
                    Optional.empty()),
                Optional.empty(),
                Optional.empty()))
        .orElseGet(() ->
            new SetRow(
                new SetSummary(
                    set(),
                    ready,
                    backups.isPresent(),
                    backups,
                    status.mongodb().versions(),
                    health,
                    Optional.of(StatusCode.UNHEALTHY.error(status.obstacle(), ""))
                        .filter(_ -> !status.healthy()),
                    Optional.of(state)),
                Optional.of(new SetRow.Answers(NOW, state, snapshot())),
                Optional.of(Credentials.of("setkeeper", "sesame"))));
  }

  ObjectNode detail(OperationProgress... operations) {
    SetRow row = row();
    SetExplanation explanation = SetExplanation.of("prod", NOW, namespace, name, "rs0", snapshot());
    Map<String, String> zones =
        ids()
            .collect(
                Collectors.toMap(id -> name + "-" + id, id -> "eu-west-1" + "abc".charAt(id % 3)));

    MongoSet set = row.summary().set();
    List<UnfinishedOperation> unfinished =
        Stream.of(operations)
            .map(it -> new UnfinishedOperation(List.of(set), it, new Wording(prod(), set)))
            .toList();

    return WebJson.detail(
        new SetDetail(
            prod(),
            NOW,
            statefulSet,
            row,
            row.state().map(it -> new SetDetail.Members(it, explanation, zones, sources)),
            history()),
        new DeploymentInventory(unfinished, List.of()));
  }

  /** The place only gives its name to commands. Nothing connects to it. */
  static RuntimeTarget prod() {
    try (TempDirectory directory = TempDirectory.create("page-")) {
      KubeContext read =
          KubeContext.read(
              Optional.of(FakeApi.kubeconfig(directory.path(), 0)),
              Optional.empty(),
              Environment.ofProcess());
      return new KubernetesTarget(
          new KubeContext(Optional.empty(), read.context(), read.environment()), Optional.empty());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  MongoSet set() {
    return new MongoSet(
        namespace,
        name,
        "rs0",
        states.size(),
        0,
        name,
        "cluster.local",
        "mongod",
        27017,
        false,
        true,
        List.of());
  }

  private Stream<Integer> ids() {
    return IntStream.range(0, states.size()).boxed();
  }

  Snapshot snapshot() {
    ReplicaSetConfig config =
        new ReplicaSetConfig(
                "rs0",
                new ConfigVersion(2, 7),
                ids()
                    .map(id ->
                        id < 7
                            ? Member.voter(id, pod(id).host())
                            : Member.newcomer(id, pod(id).host()))
                    .map(it -> standby.isEmpty() ? it : SiteRole.ACTIVE.assign(it))
                    .toList(),
                Optional.of("65aa"))
            .plus(standby);
    return new Snapshot(
        name + "-1",
        new StatefulSetView.Known(
            namespace,
            name,
            states.size() - leaving,
            0,
            false,
            true,
            AnnotationSpec.NONE.withElectionTimeout(Optional.of(Duration.ofSeconds(10)))),
        ids().map(this::pod).toList(),
        List.of(),
        new PersistedState.Initiated("1", "65aa", config.highestId()).havingCommitted(config),
        new LeaseView.Held(name + "-0", NOW.minusSeconds(60)),
        ids().collect(Collectors.toMap(id -> name + "-" + id, id -> mongod(id, config))));
  }

  private boolean runs(int id) {
    return states.get(id) != MemberState.DOWN;
  }

  private Pod pod(int id) {
    String pod = name + "-" + id;
    return new Pod(
            pod,
            id,
            pod,
            HostPort.parse(set().host(pod)),
            Optional.empty(),
            runs(id),
            Optional.empty(),
            Optional.empty())
        .withMongod(
            Optional.of(new MongodContainer("mongo:8.0", NOW.minusSeconds(3600), false))
                .filter(_ -> runs(id)))
        .withPlacement(Placement.on("worker-" + (id % 27 + 1)));
  }

  private PodInfo info(int id) {
    return new PodInfo(
        name + "-" + id,
        states.get(id).readable() ? 1 : 0,
        runs(id) ? "Running" : "CrashLoopBackOff",
        List.of(new PodInfo.Container("mongod", OptionalLong.empty(), 0, "")));
  }

  private Mongod mongod(int id, ReplicaSetConfig config) {
    if (failures.containsKey(id)) {
      return failures.get(id);
    }
    boolean isPrimary = states.get(id) == MemberState.PRIMARY;
    List<PeerView> peers =
        ids()
            .map(it ->
                PeerView.of(
                    it,
                    states.get(it),
                    runs(it),
                    states.get(it).readable()
                        ? new OpTime(2, it % 4 == 2 ? 999 : 1000, 1)
                        : OpTime.NONE))
            .collect(Collectors.toCollection(ArrayList::new));
    standby.forEach(
        it -> peers.add(PeerView.of(it.id(), MemberState.SECONDARY, true, new OpTime(2, 400, 1))));
    return runs(id)
        ? new Mongod.InSet(
            id,
            states.get(id),
            isPrimary,
            2,
            config,
            isPrimary,
            peers,
            Mongod.InSet.DEFAULT_HEARTBEAT_INTERVAL,
            true)
        : new Mongod.Unknown("connection refused", true);
  }
}
