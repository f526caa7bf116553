package io.setkeeper.engine;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.AnnotatedSettings;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.status.MongodVersion;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.testkit.kubernetes.StatefulSetController;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A healthy replica set of MongoDB 5.0 in a {@link ProcedureFixture}. The fake controller runs its
 * pods, and a test sets what its mongods report.
 */
public final class FakeSet {
  /** What is known if no member answers. */
  public static final Snapshot NO_MEMBERS =
      new Snapshot(
          "db-0",
          new StatefulSetView.Absent(),
          List.of(),
          List.of(),
          new PersistedState.None(),
          new LeaseView.Free(),
          Map.of());

  /** The stored StatefulSet. A change of it reaches the pods at the next read. */
  public final ObjectNode statefulSet;

  public final Ref ref;
  public List<Member> members;
  public Compatibility versions =
      new Compatibility(new MongoVersion(5, 0), new MongoVersion(5, 0), false);
  public boolean isHealthy = true;

  /** The set's role, if it has another site with one member. */
  public Optional<SiteRole> site = Optional.empty();

  /** The state in which the members see that one. */
  public MemberState otherSite = MemberState.SECONDARY;

  private final ProcedureFixture fixture;
  private Function<String, List<Diagnostic>> problems = _ -> List.of();

  /** Creates the StatefulSet. */
  public FakeSet(ProcedureFixture fixture, String name, int replicas) {
    this.fixture = fixture;
    ref = Ref.to(Kind.STATEFUL_SET, "shop", name);
    members = voters(replicas);
    statefulSet =
        Json.parse(
            """
            {"apiVersion": "apps/v1", "kind": "StatefulSet",
             "metadata": {"name": "%1$s", "namespace": "shop", "uid": "%1$s"},
             "spec": {"replicas": %2$d, "serviceName": "%1$s", "selector": {"matchLabels": {"app": "%1$s"}},
              "template": {"metadata": {"labels": {"app": "%1$s"}}, "spec": {"containers": [
                {"name": "mongo", "image": "registry:5000/mongo:5.0-focal", "command": ["mongod", "--replSet", "rs0"]},
                {"name": "setkeeper", "image": "setkeeper/keeper", "readinessProbe": {}}]}}}}
            """
                .formatted(name, replicas));
    fixture.objects().put(ref.path(), statefulSet);
  }

  /** The state of a set {@code db} of one member, for a test that sends no requests. */
  public static ObservedSet example() {
    try (ProcedureFixture fixture = new ProcedureFixture()) {
      return new FakeSet(fixture, "db", 1).read();
    }
  }

  /** Gives the pods a PVC from the template {@code data}. */
  public FakeSet withPvcs(String size) {
    ObjectNode pvc = statefulSet.withArray("/spec/volumeClaimTemplates").addObject();
    pvc.putObject("metadata").put("name", "data");
    pvc.withObject("/spec/resources/requests").put("storage", size);
    mongod().withArray("volumeMounts").addObject().put("name", "data").put("mountPath", "/data/db");
    return this;
  }

  /** Gives the pods a container that takes backups. */
  public FakeSet withBackups() {
    ObjectNode backup = statefulSet.withArray("/spec/template/spec/containers").addObject();
    backup
        .put("name", "backup")
        .putArray("env")
        .addObject()
        .put("name", "SETKEEPER_BACKUP_OF")
        .put("value", "shop/db");
    return this;
  }

  /** The container of mongod in the pod template. */
  public ObjectNode mongod() {
    return statefulSet.withObject("/spec/template/spec/containers/0");
  }

  /** Replaces the command of that container. */
  public void command(String words) {
    List.of(words.split(" ", -1)).forEach(mongod().putArray("command")::add);
  }

  /** The annotations of the stored StatefulSet. */
  public ObjectNode annotations() {
    return statefulSet.withObject("/metadata/annotations");
  }

  /** A stored pod, once the controller has done its work. */
  public ObjectNode pod(int ordinal) {
    fixture.controller().settle();
    return fixture.objects().get(ProcedureFixture.PODS + "/" + ref.name() + "-" + ordinal);
  }

  /** Gives the pods the present template, and then lets only the last pod get the next one. */
  public void stallAfterOnePod(BooleanSupplier whileTrue) {
    String last = Json.name(pod(members.size() - 1));
    fixture
        .controller()
        .holding(it -> it.startsWith(ref.name()) && !it.equals(last) && whileTrue.getAsBoolean());
  }

  /** Gives the pods the present template, and then makes those of a revision fail. */
  public void fail(String revision, String cause, boolean isLasting) {
    fixture.controller().settle();
    fixture.controller().failing(it -> StatefulSetController.revision(it).equals(revision));
    problems =
        pod -> {
          Diagnostic problem = StatusCode.UNHEALTHY.error("pod/" + pod, cause, "");
          return List.of(isLasting ? problem.untilSolved() : problem);
        };
  }

  /** Passes each patch of the StatefulSet to a listener, after it has been applied. */
  public void afterPatch(Consumer<JsonNode> listener) {
    fixture.objects().after("PATCH " + ref.path(), listener);
  }

  /** Lets the controller do its work, and returns the state of the set. */
  public ObservedSet read() {
    return read(snapshot(members).withMongods(Map.of("db-0", primary(members).with(versions))));
  }

  /** Does the same with other answers of the members. */
  public ObservedSet read(Snapshot snapshot) {
    fixture.controller().settle();
    List<JsonNode> pods =
        fixture.objects().readAll(ProcedureFixture.PODS).stream()
            .filter(new StatefulSetObject(statefulSet)::owns)
            .toList();
    SetStatus status =
        new SetStatus(
            "rs0",
            isHealthy,
            List.of(),
            Optional.of("db-0"),
            Optional.empty(),
            List.of(),
            new SetStatus.SidecarStatus(
                Optional.of("db-0"), isHealthy ? "Nothing to do" : "No primary", ""),
            List.of(),
            MongodVersion.UNKNOWN,
            pods.stream()
                .filter(it -> !new PodObject(it).isReady())
                .flatMap(it -> problems.apply(Json.name(it)).stream())
                .toList(),
            Optional.empty());
    return new ObservedSet(
        fixture.objects().read(ref.path()),
        "mongo",
        site.map(it -> asSite(snapshot, it)).orElse(snapshot),
        status,
        pods);
  }

  private Snapshot asSite(Snapshot alone, SiteRole role) {
    boolean isStandby = role == SiteRole.STANDBY;
    Member other = inSite(Member.voter(9, HostPort.parse("db-2.example.com:27017")), !isStandby);
    Map<String, Mongod> answers = new HashMap<>(alone.mongods());
    answers.replaceAll((_, it) -> asSite((Mongod.InSet) it, other, isStandby));
    Join join =
        new Join(Join.Phase.FOLLOW, List.of(other.host()), List.of(), Set.of()).withStandby(true);
    return alone
        .withMongods(answers)
        .withStatefulSet(
            new StatefulSetView.Known(
                "shop", "db", members.size(), 0, false, true, AnnotationSpec.NONE))
        .withRecord(
            new PersistedState.Initiated("1", "65aa", 9)
                .withHasSites(true)
                .withJoin(Optional.of(join).filter(_ -> isStandby)));
  }

  private Mongod asSite(Mongod.InSet own, Member other, boolean isStandby) {
    List<PeerView> peers = new ArrayList<>(own.peers());
    peers.removeIf(it -> isStandby && it.state() == MemberState.PRIMARY);
    peers.add(PeerView.of(other.id(), otherSite, otherSite != MemberState.DOWN, OpTime.NONE));
    return (isStandby ? own.withWritable(false).withState(MemberState.SECONDARY) : own)
        .withPeers(peers)
        .withConfig(own.config().changeAll(it -> inSite(it, isStandby)).plus(List.of(other)));
  }

  private static Member inSite(Member member, boolean isStandby) {
    return isStandby
        ? SiteRole.STANDBY.assign(AnnotatedSettings.hide(member.with(0, 0)))
        : SiteRole.ACTIVE.assign(member);
  }

  /** Makes the set a standby that follows the active site's primary. */
  public void asStandby() {
    site = Optional.of(SiteRole.STANDBY);
    otherSite = MemberState.PRIMARY;
  }

  /** What the primary {@code db-0} reports about these members. */
  public static Snapshot snapshot(List<Member> members) {
    return NO_MEMBERS
        .withPods(
            members.stream().map(it -> pod(it.id(), "uid-" + it.id(), host(it.id()))).toList())
        .withMongods(Map.of("db-0", primary(members)));
  }

  private static Mongod.InSet primary(List<Member> members) {
    return mongod(0, MemberState.PRIMARY, members, List.of());
  }

  /** What a member of the set {@code rs0} reports. */
  public static Mongod.InSet mongod(
      int id, MemberState state, List<Member> members, List<PeerView> peers) {
    ReplicaSetConfig config =
        new ReplicaSetConfig("rs0", new ConfigVersion(1, 1), members, Optional.of("65aa"));
    return new Mongod.InSet(
        id,
        state,
        state == MemberState.PRIMARY,
        1,
        config,
        true,
        peers,
        Mongod.InSet.DEFAULT_HEARTBEAT_INTERVAL,
        true);
  }

  /** A ready pod of {@code db}, as a sidecar sees it. */
  public static Pod pod(int ordinal, String uid, HostPort host) {
    return new Pod(
        "db-" + ordinal,
        ordinal,
        uid,
        host,
        Optional.empty(),
        true,
        Optional.empty(),
        Optional.empty());
  }

  public static List<Member> voters(int count) {
    return IntStream.range(0, count).mapToObj(i -> Member.voter(i, host(i))).toList();
  }

  public static HostPort host(int ordinal) {
    return new HostPort("db-" + ordinal, HostPort.DEFAULT_PORT);
  }

  /** The description of a StatefulSet in {@code shop}, without TLS and authentication. */
  public static MongoSet described(String name, String setName, int replicas, String... pvcs) {
    return new MongoSet(
        "shop",
        name,
        setName,
        replicas,
        0,
        name,
        "cluster.local",
        "mongo",
        27017,
        false,
        false,
        List.of(pvcs));
  }
}
