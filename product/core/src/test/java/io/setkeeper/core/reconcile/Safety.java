package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The safety rules for every decision, on any snapshot. Tests check them on random and on
 * enumerated snapshots. They are written independently of the code that decides.
 */
public final class Safety {
  private Safety() {}

  /** Fails if the decision must never be made on this snapshot. */
  public static void check(Snapshot snapshot, Decision decision) {
    if (!(decision instanceof Decision.Act(Action action, Reason reason))) {
      return;
    }
    if (reason.rule().equals(Fencing.RULE)) {
      checkFence(snapshot, action);
      return;
    }
    assertThat(snapshot.statefulSet()).isInstanceOf(StatefulSetView.Known.class);
    StatefulSetView.Known set = (StatefulSetView.Known) snapshot.statefulSet();
    assertThat(set.paused()).as("paused").isFalse();
    switch (action) {
      case Action.Reconfig(var from, var to) -> {
        assertThat(snapshot.ownMongod()).isInstanceOf(Mongod.InSet.class);
        checkReconfig(snapshot, set, (Mongod.InSet) snapshot.ownMongod(), from, to);
      }
      case Action.ForceReconfig(var from, var to, _, var isFence) -> {
        assertThat(isFence).as("a fence").isFalse();
        checkForced(set, from, to);
      }
      case Action.Initiate(var record, var config) -> {
        assertThat(record).isEqualTo(snapshot.record());
        checkInitiation(snapshot, config);
      }
      case Action.WriteRecord(var from, var to) -> assertThat(from).isEqualTo(snapshot.record());
      case Action.FailOver _, Action.AbortCatchUp _, Action.RestartMongod _ ->
          assertThat(snapshot.selfPod().orElseThrow().isStalled()).isTrue();
      case Action.StepUp stepUp ->
          assertThat(snapshot.ownMongod())
              .isInstanceOfSatisfying(
                  Mongod.InSet.class,
                  own -> {
                    assertThat(own.primary()).as("a primary that is seen").isEmpty();
                    assertThat(snapshot.memory().ranInTerm())
                        .isNotEqualTo(OptionalLong.of(own.term()));
                  });
      case Action.StepDown stepDown ->
          assertThat(snapshot.ownMongod())
              .isInstanceOfSatisfying(
                  Mongod.InSet.class,
                  own -> {
                    assertThat(own.writable()).isTrue();
                    assertThat(own.config().members())
                        .as("another member is electable")
                        .anyMatch(m ->
                            m.id() != own.selfId()
                                && m.voting()
                                && m.priority() > 0
                                && isHealthy(own, m));
                  });
      case Action.TakeLease lease -> {}
      case Action.Freeze freeze -> {}
      case Action.ChangeUser user -> {}
      case Action.OnSource sent -> throw new AssertionError("there is no source: " + sent);
      case Action.RaiseCompatibility raise -> {}
    }
  }

  /**
   * Checks a fence. It is also allowed in a paused set, and without a StatefulSet, because it
   * removes and elects no member.
   */
  private static void checkFence(Snapshot snapshot, Action action) {
    assertThat(action)
        .satisfiesAnyOf(
            it -> assertThat(it).isInstanceOf(Action.Freeze.class),
            it ->
                assertThat(it)
                    .isInstanceOfSatisfying(
                        Action.WriteRecord.class,
                        write -> assertThat(write.from()).isEqualTo(snapshot.record())),
            it ->
                assertThat(it)
                    .isInstanceOfSatisfying(
                        Action.ForceReconfig.class,
                        force -> assertThat(isFence(force.from(), force.to())).isTrue()));
  }

  private static void checkReconfig(
      Snapshot snapshot,
      StatefulSetView.Known set,
      Mongod.InSet own,
      ReplicaSetConfig from,
      ReplicaSetConfig to) {
    assertThat(own.writable()).as("this pod's mongod is primary").isTrue();
    assertThat(own.committed()).as("the config before is committed").isTrue();
    assertThat(from).isEqualTo(own.config());
    assertThat(votingChanges(from, to)).as("voting changes").isLessThanOrEqualTo(1);
    checkIsValid(to);
    long voters = to.voters().size();
    long healthy = to.voters().stream().filter(m -> !m.arbiterOnly() && isHealthy(own, m)).count();
    assertThat(healthy).as("healthy of %d voters", voters).isGreaterThanOrEqualTo(voters / 2 + 1);
    assertThat(to.member(own.selfId()))
        .as("the primary in its own config")
        .hasValueSatisfying(self -> assertThat(self.priority()).isPositive());
    for (Member member : from.members()) {
      if (to.member(member.id()).isEmpty()) {
        assertThat(mayBeRemoved(snapshot, set, member)).as("removal of %s", member).isTrue();
      }
    }
    checkIds(snapshot, from, to);
  }

  private static void checkIds(Snapshot snapshot, ReplicaSetConfig from, ReplicaSetConfig to) {
    assertThat(snapshot.record()).isInstanceOf(PersistedState.Initiated.class);
    PersistedState.Initiated record = (PersistedState.Initiated) snapshot.record();
    long term = ((Mongod.InSet) snapshot.ownMongod()).term();
    ConfigVersion base = new ConfigVersion(term, from.version().version());
    assertThat(from.members()).allMatch(m -> m.id() <= record.highestId());
    for (Member member : to.members()) {
      if (from.member(member.id()).isEmpty()) {
        assertThat(member.id())
            .as("a new _id is reserved")
            .isGreaterThan(record.highestIdBefore(base))
            .isLessThanOrEqualTo(record.highestId());
      } else {
        assertThat(member.arbiterOnly())
            .as("arbiterOnly never changes")
            .isEqualTo(from.member(member.id()).orElseThrow().arbiterOnly());
      }
    }
  }

  /** Checks what mongod requires of every config. */
  static void checkIsValid(ReplicaSetConfig config) {
    assertThat(config.voters()).hasSizeBetween(1, 7);
    assertThat(config.members()).extracting(Member::id).doesNotHaveDuplicates();
    assertThat(config.members()).extracting(Member::host).doesNotHaveDuplicates();
    assertThat(config.members())
        .allMatch(m -> m.votes() > 0 || m.priority() == 0, "votes 0, so priority 0")
        .allMatch(
            m -> m.priority() == 0 || !(m.hidden() || m.delaySecs() > 0 || m.arbiterOnly()),
            "hidden, delayed, arbiter: priority 0")
        .anyMatch(m -> m.votes() > 0 && m.priority() > 0, "a member is electable");
  }

  private static void checkForced(
      StatefulSetView.Known set, ReplicaSetConfig from, ReplicaSetConfig to) {
    assertThat(set.annotations().recoverFrom())
        .as("an order")
        .hasValueSatisfying(order -> assertThat(order.version()).isEqualTo(from.version()));
    assertThat(set.fresh()).isTrue();
    checkIsValid(to);
  }

  private static void checkInitiation(Snapshot snapshot, ReplicaSetConfig config) {
    checkIsValid(config);
    assertThat(snapshot.pods())
        .allMatch(
            pod ->
                snapshot.mongod(pod.name()) instanceof Mongod.Uninitiated it
                    && (it.empty() || (isSelf(snapshot, pod) && !hasData(it))),
            "every other pod is known to be empty; this one has no config, and keeps its data");
    assertThat(config.member(snapshot.selfPod().orElseThrow().host())).isPresent();
  }

  private static boolean isSelf(Snapshot snapshot, Pod pod) {
    return pod.name().equals(snapshot.self());
  }

  private static boolean hasData(Mongod.Uninitiated mongod) {
    return mongod.contents() == Mongod.Contents.DATA;
  }

  private static boolean mayBeRemoved(Snapshot snapshot, StatefulSetView.Known set, Member member) {
    boolean ordered = set.annotations().removals().contains(member.host());
    return set.fresh() && (isScaledDown(snapshot, set, member.host()) || ordered);
  }

  private static boolean isScaledDown(Snapshot snapshot, StatefulSetView.Known set, HostPort host) {
    String domain = snapshot.selfPod().orElseThrow().host().host().split("\\.", 2)[1];
    String[] name = host.host().split("\\.", 2);
    return name.length == 2
        && (domain + ".").startsWith(name[1] + ".")
        && name[0].matches("mongo-[0-9]+")
        && !set.deleting()
        && set.replicas() > 0
        && set.annotations().sizeIsKnown()
        && !set.wants(Integer.parseInt(name[0].substring("mongo-".length())));
  }

  private static int votingChanges(ReplicaSetConfig from, ReplicaSetConfig to) {
    Set<Integer> before = new HashSet<>();
    from.voters().forEach(m -> before.add(m.id()));
    Set<Integer> after = new HashSet<>();
    to.voters().forEach(m -> after.add(m.id()));
    Set<Integer> either = new HashSet<>(before);
    either.addAll(after);
    before.retainAll(after);
    return either.size() - before.size();
  }

  private static boolean isHealthy(Mongod.InSet own, Member member) {
    return own.peer(member.id()).filter(peer -> isHealthy(own, peer)).isPresent();
  }

  private static boolean isHealthy(Mongod.InSet own, PeerView peer) {
    Duration longest = own.heartbeatInterval().multipliedBy(2).plusSeconds(1);
    return peer.healthy() && peer.state().readable() && peer.silence().compareTo(longest) <= 0;
  }

  /** Whether all members stay, and at most one of them can be elected. */
  private static boolean isFence(ReplicaSetConfig from, ReplicaSetConfig to) {
    return from.members().stream().allMatch(it -> to.member(it.id()).isPresent())
        && to.members().stream().filter(it -> it.priority() > 0).count() <= 1;
  }
}
