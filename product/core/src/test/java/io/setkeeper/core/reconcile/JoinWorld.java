package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.invariant.OneVotingChange;
import io.setkeeper.core.loop.SourceTargets;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/** A source and joining pods, in which every action takes effect at once. */
final class JoinWorld {

  final Set<HostPort> down = new HashSet<>();
  final Set<HostPort> syncing = new HashSet<>();
  final Set<HostPort> unheard = new HashSet<>();
  final List<String> changes = new ArrayList<>();
  int replicas = 3;
  int primary;
  long term = 1;
  boolean writeConcernSet = true;
  ReplicaSetConfig config;
  PersistedState record = new PersistedState.None();
  AnnotationSpec annotations = AnnotationSpec.NONE;

  private JoinWorld(List<Member> source) {
    config =
        new ReplicaSetConfig("rs0", new ConfigVersion(1, 1), source, Optional.of(Scene.SET_ID));
    request(Optional.empty(), OptionalInt.empty());
  }

  /** A source with these priorities. {@code A} is an arbiter, and {@code -} has no vote. */
  static JoinWorld of(String priorities) {
    List<Member> members = new ArrayList<>();
    for (String word : priorities.split(" ", -1)) {
      int id = members.size();
      members.add(
          switch (word) {
            case "A" -> Member.arbiter(id, old(id));
            case "-" -> Member.newcomer(id, old(id));
            default -> Member.voter(id, old(id)).with(1, Double.parseDouble(word));
          });
    }
    return new JoinWorld(members);
  }

  /** Its first label is that of a pod, as in a move between namespaces. */
  static HostPort old(int id) {
    return new HostPort("mongo-" + id + ".old", 27017);
  }

  void request(Optional<Join.Phase> phase, OptionalInt retry) {
    annotations =
        annotations.withJoin(
            new Join.Request(List.of(old(0), old(1)), Optional.empty(), phase, retry));
  }

  Decision reach(Join.Phase phase) {
    request(Optional.of(phase), OptionalInt.empty());
    return settle();
  }

  /** Runs all sidecars until none acts. Returns the decision of the first pod's. */
  Decision settle() {
    for (int steps = 0; step(); steps++) {
      assertThat(steps).as("steps: %s", changes).isLessThan(100);
    }
    return decide(snapshot(0));
  }

  /** Makes one change. Returns whether any was due. */
  boolean step() {
    for (int ordinal = 0; ordinal < replicas; ordinal++) {
      Snapshot snapshot = snapshot(ordinal);
      if (!down.contains(Scene.host(ordinal))
          && decide(snapshot) instanceof Decision.Act(var action, var reason)) {
        perform(Scene.host(ordinal), action);
        if (!(action instanceof Action.WriteRecord)) {
          changes.add(reason.what());
        }
        return true;
      }
    }
    return false;
  }

  static Decision decide(Snapshot snapshot) {
    return Reconciler.decide(snapshot, Policy.of("rs0"), Scene.NOW);
  }

  private void perform(HostPort host, Action action) {
    switch (action) {
      case Action.WriteRecord write -> record = write.to();
      case Action.OnSource(var source, var sent) -> perform(source, sent);
      case Action.Reconfig(var from, var to) -> {
        assertThat(to.member(host))
            .hasValueSatisfying(it -> assertThat(it.id()).isEqualTo(primary));
        assertThat(to.member(primary).orElseThrow().priority()).isPositive();
        assertThat(OneVotingChange.asked(from, to, true)).isEmpty();
        assertThat(to.voters()).hasSizeLessThanOrEqualTo(7);
        assertThat(to.members())
            .noneMatch(it -> it.priority() > 0 && (it.hidden() || it.votes() == 0));
        install(to);
      }
      case Action.StepDown _ -> {
        double before = config.member(host).orElseThrow().priority();
        elect();
        assertThat(config.member(primary).orElseThrow().priority()).isGreaterThanOrEqualTo(before);
      }
      case Action.ForceReconfig force -> {
        config = force.to();
        elect();
      }
      default -> throw new AssertionError(action);
    }
  }

  void elect() {
    primary =
        config.voters().stream()
            .filter(it -> it.id() != primary && it.priority() > 0 && !down.contains(it.host()))
            .max(Comparator.comparingDouble(Member::priority))
            .orElseThrow()
            .id();
    term++;
  }

  void install(ReplicaSetConfig next) {
    config = next.withVersion(config.version().version() + 1);
  }

  List<Member> pods() {
    return config.without(it -> it.host().host().endsWith(".old")).members();
  }

  /** The source's members. An arbiter gets a new {@code _id} when it returns. */
  Set<Member> source() {
    return config.without(pods()::contains).members().stream()
        .map(it -> it.arbiterOnly() ? Member.arbiter(0, it.host()) : it)
        .collect(Collectors.toSet());
  }

  Snapshot snapshot(int self) {
    Scene scene =
        Scene.emptyPods(replicas, replicas).self(self).annotations(annotations).record(record);
    for (int ordinal = 0; ordinal < replicas; ordinal++) {
      scene.mongod(ordinal, ask(Scene.host(ordinal)));
      if (down.contains(Scene.host(ordinal))) {
        scene.stopped(ordinal);
      }
    }
    Snapshot snapshot = scene.snapshot();
    Map<HostPort, Mongod> answers = new HashMap<>();
    while (!SourceTargets.next(snapshot).isEmpty()) {
      SourceTargets.next(snapshot).forEach(host -> answers.put(host, ask(host)));
      snapshot = snapshot.withSources(answers);
    }
    return snapshot;
  }

  private Mongod ask(HostPort host) {
    if (down.contains(host)) {
      return new Mongod.Unknown("connection refused", true);
    }
    return config
        .member(host)
        .<Mongod>map(it ->
            new Mongod.InSet(
                it.id(),
                state(it),
                it.id() == primary,
                term,
                config,
                it.id() == primary,
                config.members().stream().map(this::peer).toList(),
                Mongod.InSet.DEFAULT_HEARTBEAT_INTERVAL,
                writeConcernSet))
        .orElseGet(() -> new Mongod.Uninitiated(true, Optional.empty()));
  }

  private PeerView peer(Member member) {
    return new PeerView(
        member.id(),
        state(member),
        !down.contains(member.host()),
        state(member).readable() ? Scene.HEAD : OpTime.NONE,
        Duration.ZERO,
        unheard.contains(member.host()) ? Duration.ofMinutes(1) : Duration.ZERO);
  }

  private MemberState state(Member member) {
    if (down.contains(member.host())) {
      return MemberState.DOWN;
    }
    if (syncing.contains(member.host())) {
      return MemberState.STARTUP2;
    }
    if (member.arbiterOnly()) {
      return MemberState.ARBITER;
    }
    return member.id() == primary ? MemberState.PRIMARY : MemberState.SECONDARY;
  }
}
