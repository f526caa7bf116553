package io.setkeeper.simulator.fault;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.reconcile.StallRecovery;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberSpec;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.keeper.SidecarObserver;
import io.setkeeper.simulator.mark.ExpectedMarks;
import io.setkeeper.simulator.mongod.Disk;
import io.setkeeper.simulator.mongod.Observer;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The invariants and marks of {@link StallRecovery}. An action is judged by what was true at any
 * time since its pass began, because a sidecar can't know more.
 */
final class StallInvariants implements SidecarObserver, Observer {
  /** The time in which a connected watch shows a change, in milliseconds. */
  private static final long WATCH = 2_000;

  /** The age of the latest sample of a silent mongod: an interval and a time-out. */
  private static final long SAMPLE = 3_000;

  /** The longest requeue delay, and a pass whose calls time out. */
  private static final long REACT = 10_000;

  private static final long LONGEST_OUTAGE = 20_000;
  private static final long PROBATION = 590_000;

  /** A pod's condition and termination in the API server, and since when they are unchanged. */
  private record Shown(Pod pod, long since) {}

  private final SimulatedCluster cluster;
  private final Map<String, Shown> shown = new HashMap<>();
  private final Map<String, String> lastRule = new HashMap<>();
  private final Map<String, Long> replacedAt = new HashMap<>();
  private boolean isStallShared;

  StallInvariants(SimulatedCluster cluster) {
    this.cluster = cluster;
    cluster.observe(this);
    cluster.mongods().observe(this);
    cluster.api().watch(() -> cluster.api().state().pods().forEach(this::show));
  }

  private void show(Pod pod) {
    Shown before = shown.get(pod.name());
    if (before == null
        || !before.pod().condition().equals(pod.condition())
        || before.pod().terminating() != pod.terminating()) {
      shown.put(pod.name(), new Shown(pod, cluster.timeline().now()));
    }
  }

  /**
   * Sets whether all disks stall until every sidecar can have detected it, and return too close
   * together for a sidecar to act.
   */
  void sharedStall(boolean isShared) {
    isStallShared = isShared;
  }

  @Override
  public void decided(Snapshot snapshot, Decision decision) {
    lastRule.put(snapshot.self(), decision.reason().rule());
    ExpectedMarks.ofStall(decision.reason()).ifPresent(cluster.marks()::reached);
  }

  @Override
  public void acts(Snapshot snapshot, Action action, long readStart) {
    if (StallRecovery.RULE.equals(lastRule.get(snapshot.self()))) {
      replacedAt.put(snapshot.self(), readStart);
      checkRecovery(snapshot, action, readStart);
    } else if (action instanceof Action.Reconfig(var _, var to)
        && knows(snapshot.self(), readStart)) {
      long working =
          to.voters().stream()
              .filter(it -> !it.arbiterOnly() && !isShownStalled(snapshot, it, readStart))
              .count();
      require(
          working >= to.majority(),
          "healthy-majority",
          "the sidecar of %s reconfigures, but too many voters are stalled"
              .formatted(snapshot.self()));
    }
  }

  private void checkRecovery(Snapshot snapshot, Action action, long readStart) {
    String self = snapshot.self();
    Disk.State fault = action instanceof Action.StepDown ? Disk.State.SLOW : Disk.State.STALLED;
    boolean hasFault =
        cluster.mongods().disk(self).was(it -> it.state() == fault && !it.locked(), readStart)
            || cluster
                .mongods()
                .at(self)
                .filter(it -> it.hasRunSince(readStart - SAMPLE))
                .isEmpty();
    String what = "the sidecar of %s performs %s, but ".formatted(self, action);
    require(hasFault, "only-stalled-members", what + "its member works or is locked");
    require(
        !knows(self, readStart)
            || cluster.api().wantedSince(readStart - WATCH).stream().anyMatch(this::allowsActions),
        "paused-touches-nothing",
        what + "the set is paused or the stall timeout is off");
    require(
        !(action instanceof Action.RestartMongod)
            || cluster.api().unavailableFor(readStart) <= LONGEST_OUTAGE,
        "statefulset-known",
        what + "the API server is down");
    require(
        snapshot.mongods().values().stream()
            .anyMatch(it ->
                it instanceof Mongod.InSet in
                    && !it.equals(snapshot.ownMongod())
                    && hasWorkingMajority(snapshot, in.config(), readStart)),
        "working-majority-remains",
        what + "no majority works without it");
    require(!isStallShared, "shared-stalls-are-reported", what + "all disks have stalled together");
  }

  /** No sidecar can test an arbiter's disk. */
  private boolean hasWorkingMajority(Snapshot snapshot, ReplicaSetConfig config, long since) {
    long working =
        snapshot.pods().stream()
            .map(Pod::name)
            .filter(pod -> !pod.equals(snapshot.self()))
            .filter(pod -> cluster.mongods().disk(pod).was(Disk.Period::works, since))
            .filter(pod ->
                snapshot.mongod(pod) instanceof Mongod.InSet in
                    && in.state().readable()
                    && config.member(in.selfId()).filter(Member::voting).isPresent())
            .count();
    long arbiters = config.voters().stream().filter(Member::arbiterOnly).count();
    return working > 0 && working + arbiters >= config.majority();
  }

  @Override
  public void tookOver(SimulatedMongod mongod, String from) {
    long now = cluster.timeline().now();
    long replaced = replacedAt.getOrDefault(mongod.place(), -PROBATION);
    boolean isOnProbation =
        now - replaced < PROBATION
            && cluster
                .sidecars()
                .in(mongod.place())
                .filter(it -> it.hasRunSince(replaced))
                .isPresent()
            && knows(mongod.place(), now - REACT)
            && cluster.api().wantedSince(now - REACT).stream().allMatch(this::allowsActions)
            && shownSince(from, now - REACT)
                .filter(it -> !it.terminating() && it.condition().isEmpty())
                .filter(it ->
                    cluster.api().wantedSince(now - REACT).stream()
                        .allMatch(set -> staysElectable(set, it)))
                .isPresent();
    require(
        !isOnProbation,
        "no-flapping",
        "%s takes over from %s %d ms after its stall"
            .formatted(mongod.place(), from, now - replaced));
  }

  /** Returns whether neither a scale-down nor an annotation can make this primary step down. */
  private boolean staysElectable(StatefulSetView.Known set, Pod primary) {
    MemberSpec own = set.annotations().member(primary.ordinal());
    boolean othersVoteFirst =
        own.votes().isEmpty()
            && set.annotations().members().entrySet().stream()
                .anyMatch(it -> set.wants(it.getKey()) && it.getValue().votes().orElse(0) > 0);
    return set.wants(primary.ordinal())
        && !othersVoteFirst
        && own.votes().orElse(1) > 0
        && own.priority().orElse(1) > 0
        && !own.hidden().orElse(false)
        && own.delaySecs().orElse(0) == 0;
  }

  private boolean isShownStalled(Snapshot snapshot, Member member, long moment) {
    return snapshot
        .pod(member.host())
        .filter(it -> !it.name().equals(snapshot.self()))
        .flatMap(it -> shownSince(it.name(), moment - WATCH))
        .filter(Pod::isStalled)
        .isPresent();
  }

  private Optional<Pod> shownSince(String pod, long moment) {
    return Optional.ofNullable(shown.get(pod)).filter(it -> it.since() <= moment).map(Shown::pod);
  }

  /** Returns whether a sidecar's watches have worked since before a moment. */
  private boolean knows(String pod, long moment) {
    return cluster.sidecars().in(pod).filter(it -> it.hasWatchedSince(moment - WATCH)).isPresent();
  }

  private boolean allowsActions(StatefulSetView.Known set) {
    return !set.paused() && set.annotations().stallTimeout().acts();
  }

  private void require(boolean holds, String invariant, String otherwise) {
    if (!holds) {
      cluster.violates(new Violation(invariant, otherwise));
    }
  }
}
