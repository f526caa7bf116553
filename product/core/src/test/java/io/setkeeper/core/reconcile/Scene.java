package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.loop.DryRun;
import io.setkeeper.core.state.AddressPattern;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.DefaultWriteConcern;
import io.setkeeper.core.state.FailoverSettings;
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
import io.setkeeper.core.state.Pvc;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SidecarMemory;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A builder of snapshots. It starts with the set of the recipe, whole or empty, as the sidecar of
 * mongo-0 sees it. Each method changes one thing and returns the scene.
 */
public final class Scene {
  public static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  static final Duration GRACE = Duration.ofSeconds(30);
  public static final String SET_ID = "61a5f0c2e4b0a1b2c3d4e5f6";
  public static final OpTime HEAD = new OpTime(1, 1000, 1);

  private AnnotationSpec annotations = AnnotationSpec.NONE;
  private final List<Pod> pods = new ArrayList<>();
  private final List<Pvc> pvcs = new ArrayList<>();
  private final Map<String, Mongod> mongods = new HashMap<>();
  private final Map<String, Integer> memberOf = new HashMap<>();
  private final List<Member> members = new ArrayList<>();
  private final Map<Integer, PeerView> peers = new HashMap<>();
  private String self = "mongo-0";
  private int replicas = 3;
  private int firstOrdinal = 0;
  private boolean catchesUp;
  private boolean deleting = false;
  private boolean fresh = true;
  private boolean committed = true;
  private PersistedState record = new PersistedState.None();
  private LeaseView lease = new LeaseView.Free();
  private Optional<StatefulSetView> statefulSet = Optional.empty();
  private SidecarMemory memory = SidecarMemory.NONE.withOrdersKnown(true);
  private DefaultWriteConcern writeConcern =
      DefaultWriteConcern.of(DefaultWriteConcern.Source.CONFIG);
  private Optional<Compatibility> versions = Optional.empty();
  private Optional<String> setId = Optional.of(SET_ID);
  private long term = 1;
  private long configTerm = 1;
  private FailoverSettings failover = FailoverSettings.MONGODB;

  public static HostPort host(int ordinal) {
    return new HostPort("mongo-" + ordinal + ".mongo.default.svc.cluster.local", 27017);
  }

  /** A mongod whose config, of this set, does not contain it. */
  public static Mongod removedFrom(String setId) {
    ReplicaSetConfig config =
        new ReplicaSetConfig("rs0", new ConfigVersion(1, 4), List.of(), Optional.of(setId));
    return new Mongod.Removed(Optional.of(config), HEAD);
  }

  /** A mongod with databases that were never in a replica set. */
  static Mongod withData() {
    return new Mongod.Uninitiated(false, Optional.of("rs0"));
  }

  /** A whole set of this number of voters, with mongo-0 as primary and a correct record. */
  public static Scene wholeSetOf(int size) {
    Scene scene = new Scene().replicas(size).highestId(size - 1);
    for (int i = 0; i < size; i++) {
      scene.pod(i).member(Member.voter(i, host(i)));
    }
    return scene;
  }

  /** Pods with empty mongods, without a state ConfigMap. */
  public static Scene emptyPods(int created, int wanted) {
    Scene scene = new Scene().replicas(wanted);
    for (int i = 0; i < created; i++) {
      scene.pod(i).empty(i);
    }
    return scene;
  }

  public Scene pod(int ordinal) {
    pods.add(pod(ordinal, false));
    return pvc(ordinal);
  }

  public Scene terminating(int ordinal) {
    pods.replaceAll(p -> p.ordinal() == ordinal ? pod(ordinal, true) : p);
    return this;
  }

  /** The pod terminates with this grace period. */
  public Scene terminating(int ordinal, Duration grace) {
    return change(ordinal, pod -> pod.ending(grace));
  }

  /** The pod is Ready, and its sidecar reports its mongod as primary. */
  public Scene isPrimary(int ordinal) {
    return change(ordinal, pod -> pod.withIsPrimary(true));
  }

  /** The pod's mongod container has run this image for this time. */
  Scene runs(int ordinal, String image, Duration time) {
    MongodContainer container = new MongodContainer(image, NOW.minus(time), false);
    return change(ordinal, pod -> pod.withMongod(Optional.of(container)));
  }

  /** The release of the primary, and the FCV. */
  Scene versions(Compatibility now) {
    versions = Optional.of(now);
    return this;
  }

  /** The pod's mongod container does not run. */
  Scene stopped(int ordinal) {
    return change(
        ordinal,
        p ->
            new Pod(p.name(), ordinal, p.uid(), p.host(), p.address(), false, p.grace(), p.zone()));
  }

  public Scene zone(int ordinal, String zone) {
    return change(ordinal, p -> p.withZone(Optional.of(zone)));
  }

  public Scene onNodes(String... nodes) {
    pods.replaceAll(p -> p.withPlacement(Placement.on(nodes[p.ordinal()])));
    return this;
  }

  Scene failover(FailoverSettings now) {
    failover = now;
    return this;
  }

  private Scene change(int ordinal, UnaryOperator<Pod> to) {
    pods.replaceAll(p -> p.ordinal() == ordinal ? to.apply(p) : p);
    return this;
  }

  public Scene withoutPod(int ordinal) {
    pods.removeIf(p -> p.ordinal() == ordinal);
    return this;
  }

  Scene unlistedPvcs(String why) {
    pvcs.clear();
    pvcs.add(Pvc.unlisted(why));
    return this;
  }

  public Scene pvc(int ordinal) {
    pvcs.add(new Pvc("data-mongo-" + ordinal, ordinal, "claim-" + ordinal));
    return this;
  }

  /** Appends a member. The first is PRIMARY, the others are SECONDARY, and all are caught up. */
  public Scene member(Member member) {
    MemberState state = members.isEmpty() ? MemberState.PRIMARY : MemberState.SECONDARY;
    members.add(member);
    return sees(member.id(), state, HEAD);
  }

  /** Adds a pod with a running arbiter. */
  public Scene arbiter(int ordinal) {
    return pod(ordinal)
        .member(Member.arbiter(ordinal, host(ordinal)))
        .sees(ordinal, MemberState.ARBITER, OpTime.NONE);
  }

  public Scene sees(int id, MemberState state, OpTime applied) {
    peers.put(id, PeerView.of(id, state, true, applied));
    return this;
  }

  /** The primary has been elected, and accepts no writes yet. */
  Scene catchingUp() {
    catchesUp = true;
    return this;
  }

  public Scene down(int id) {
    peers.put(id, PeerView.of(id, MemberState.DOWN, false, OpTime.NONE));
    return this;
  }

  /** The member has sent no heartbeat for this time. */
  Scene silentFor(int id, Duration silence) {
    PeerView seen = Objects.requireNonNull(peers.get(id));
    peers.put(
        id,
        new PeerView(id, seen.state(), seen.healthy(), seen.applied(), silence, seen.unheard()));
    return this;
  }

  /** This mongod reaches the member, but has had no heartbeat from it for so long. */
  public Scene unheardFor(int id, Duration time) {
    PeerView seen = Objects.requireNonNull(peers.get(id));
    peers.put(
        id, new PeerView(id, seen.state(), seen.healthy(), seen.applied(), seen.silence(), time));
    return this;
  }

  public Scene mongod(int ordinal, Mongod answer) {
    mongods.put("mongo-" + ordinal, answer);
    return this;
  }

  /** The pod's mongod reports that it is the member with this {@code _id}, whatever its host is. */
  Scene answersAs(int ordinal, int id) {
    memberOf.put("mongo-" + ordinal, id);
    return this;
  }

  public Scene empty(int ordinal) {
    return mongod(ordinal, new Mongod.Uninitiated(true, Optional.of("rs0")));
  }

  public Scene silent(int ordinal) {
    return mongod(ordinal, new Mongod.Unknown("no answer within 2 s", false));
  }

  /** The pod's address refuses connections, so the process is gone. */
  public Scene refuses(int ordinal) {
    return mongod(ordinal, new Mongod.Unknown("connection refused", true));
  }

  public Scene self(int ordinal) {
    self = "mongo-" + ordinal;
    return this;
  }

  public Scene replicas(int wanted) {
    replicas = wanted;
    return this;
  }

  Scene firstOrdinal(int start) {
    firstOrdinal = start;
    return this;
  }

  public Scene deleting() {
    deleting = true;
    return this;
  }

  public Scene statefulSet(StatefulSetView now) {
    statefulSet = Optional.of(now);
    return this;
  }

  Scene cached() {
    fresh = false;
    return this;
  }

  public Scene uncommitted() {
    committed = false;
    return this;
  }

  public Scene annotations(AnnotationSpec asked) {
    annotations = asked;
    return this;
  }

  /** The only annotation gives the members routable names. */
  Scene memberNames(String pattern) {
    AddressPattern names = AddressPattern.parseMemberNames(pattern);
    pods.replaceAll(it -> it.namedBy(names));
    AnnotationSpec none = AnnotationSpec.NONE;
    return annotations(
        new AnnotationSpec(
            false,
            none.size(),
            none.members(),
            none.recoverFrom(),
            none.startAfresh(),
            none.removals(),
            none.compatibility(),
            none.electionTimeout(),
            none.external(),
            none.join(),
            Optional.of(names),
            none.stallTimeout(),
            none.initialSync(),
            none.condemned(),
            none.faults()));
  }

  public Scene record(PersistedState now) {
    record = now;
    return this;
  }

  public Scene highestId(int highestId) {
    return record(new PersistedState.Initiated("7", SET_ID, highestId).havingCommitted(config()));
  }

  /** The last primary that the sidecar saw is this member, in this term. */
  Scene sawPrimary(int id, long inTerm) {
    memory =
        SidecarMemory.NONE
            .withRanInTerm(memory.ranInTerm())
            .withLastPrimary(Optional.of(new SidecarMemory.SeenPrimary(id, inTerm)))
            .withVacancy(memory.vacancy())
            .withOrdersKnown(memory.ordersKnown())
            .withFrozenUntil(memory.frozenUntil())
            .withUnreadSince(memory.unreadSince())
            .withTerminatingSince(memory.terminatingSince());
    return this;
  }

  /** This pod's mongod has seen no primary in its current term for this time. */
  Scene noneFor(Duration time) {
    SidecarMemory.Vacancy vacancy = new SidecarMemory.Vacancy(term, NOW.minus(time));
    memory =
        SidecarMemory.NONE
            .withRanInTerm(memory.ranInTerm())
            .withLastPrimary(memory.lastPrimary())
            .withVacancy(Optional.of(vacancy))
            .withOrdersKnown(memory.ordersKnown())
            .withFrozenUntil(memory.frozenUntil())
            .withUnreadSince(memory.unreadSince())
            .withTerminatingSince(memory.terminatingSince());
    return this;
  }

  /** The StatefulSet could not be read for this time. */
  Scene unreadFor(Duration time) {
    memory =
        SidecarMemory.NONE
            .withRanInTerm(memory.ranInTerm())
            .withLastPrimary(memory.lastPrimary())
            .withVacancy(memory.vacancy())
            .withOrdersKnown(memory.ordersKnown())
            .withFrozenUntil(memory.frozenUntil())
            .withUnreadSince(Optional.of(NOW.minus(time)))
            .withTerminatingSince(memory.terminatingSince());
    return statefulSet(new StatefulSetView.Unknown("no answer in time"));
  }

  /** The sidecar saw the scene as it is now for the first time this long ago. */
  Scene firstSeenAgo(Duration time) {
    memory = memory.having(snapshot(), NOW.minus(time));
    return this;
  }

  Scene ranInTerm(long earlier) {
    memory = memory.havingRun(earlier);
    return this;
  }

  /** The sidecar has just started, or its member had no majority lately. */
  Scene ordersUnknown() {
    memory =
        SidecarMemory.NONE
            .withRanInTerm(memory.ranInTerm())
            .withLastPrimary(memory.lastPrimary())
            .withVacancy(memory.vacancy())
            .withFrozenUntil(memory.frozenUntil())
            .withUnreadSince(memory.unreadSince())
            .withTerminatingSince(memory.terminatingSince());
    return this;
  }

  /** This pod's mongod does not run for election for this time. */
  Scene frozenFor(Duration time) {
    memory = memory.havingFrozen(NOW.plus(time));
    return this;
  }

  /** The set was initiated before MongoDB 3.2. */
  Scene withoutSetId() {
    setId = Optional.empty();
    return this;
  }

  /** The set was initiated by mongo-0 a moment ago, and has had no primary yet. */
  Scene justInitiated() {
    configTerm = 0;
    return record(new PersistedState.Initiating("7", "mongo-0", "uid-mongo-0", List.of()));
  }

  Scene term(long now) {
    term = now;
    return this;
  }

  /** Gives the present members a site's role. */
  Scene withRole(SiteRole role) {
    members.replaceAll(role::assign);
    return this;
  }

  Scene writeConcernSet() {
    return writeConcern(DefaultWriteConcern.of(DefaultWriteConcern.Source.FIXED));
  }

  Scene writeConcern(DefaultWriteConcern now) {
    writeConcern = now;
    return this;
  }

  Scene lease(LeaseView now) {
    lease = now;
    return this;
  }

  Scene ownLease() {
    return lease(new LeaseView.Held(self, NOW.plusSeconds(10)));
  }

  public Snapshot snapshot() {
    Map<String, Mongod> answers = new HashMap<>(mongods);
    memberOf.forEach((pod, id) -> answers.put(pod, inSet(config().member(id).orElseThrow())));
    for (Pod pod : pods) {
      config().member(pod.host()).ifPresent(m -> answers.putIfAbsent(pod.name(), inSet(m)));
    }
    return new Snapshot(
            self, statefulSet.orElseGet(this::known), pods, pvcs, record, lease, answers)
        .withMemory(memory);
  }

  private StatefulSetView known() {
    return new StatefulSetView.Known(
        "default", "mongo", replicas, firstOrdinal, deleting, fresh, annotations);
  }

  PreStopCheck.Answer gate() {
    return PreStopCheck.answer(snapshot());
  }

  public DryRun explanation() {
    return DryRun.of(snapshot(), Policy.of("rs0"), NOW);
  }

  Decision decision() {
    return Reconciler.decide(snapshot(), Policy.of("rs0"), NOW);
  }

  public ReplicaSetConfig config() {
    return new ReplicaSetConfig("rs0", new ConfigVersion(configTerm, 5), members, setId, failover);
  }

  private static Pod pod(int ordinal, boolean terminating) {
    String name = "mongo-" + ordinal;
    return new Pod(
        name,
        ordinal,
        "uid-" + name,
        host(ordinal),
        Optional.of("10.0.0." + ordinal),
        true,
        terminating ? Optional.of(GRACE) : Optional.empty(),
        Optional.empty());
  }

  private Mongod inSet(Member member) {
    MemberState state =
        Optional.ofNullable(peers.get(member.id())).map(PeerView::state).orElse(MemberState.DOWN);
    boolean writable = state == MemberState.PRIMARY && !catchesUp;
    return new Mongod.InSet(
        member.id(),
        state,
        writable,
        term,
        config(),
        committed && writable,
        List.copyOf(peers.values()),
        Mongod.InSet.DEFAULT_HEARTBEAT_INTERVAL,
        writeConcern,
        versions.filter(known -> writable));
  }
}
