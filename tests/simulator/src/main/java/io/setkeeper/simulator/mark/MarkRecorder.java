package io.setkeeper.simulator.mark;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.loop.StatefulSetCache;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SidecarMemory;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.simulator.keeper.SidecarObserver;
import io.setkeeper.simulator.mongod.Mongods;
import io.setkeeper.simulator.mongod.Observer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The observer that records the marks of a run. The mark of a failure stands for its situation, the
 * one in which the old sidecar did the wrong thing.
 */
public final class MarkRecorder implements SidecarObserver, Observer {
  /** The time in milliseconds after which the old sidecar removed a member that did not answer. */
  private static final long UNHEALTHY = 15_000;

  private static final int MOST_VOTERS = 7;

  private final Marks marks;
  private final Mongods mongods;
  private final BooleanSupplier somewhereWritable;
  private final LongSupplier now;
  private final Set<String> definesMembers = new HashSet<>();
  private final Map<Integer, Long> unhealthySince = new HashMap<>();

  /**
   * @param somewhereWritable whether any member accepts writes now
   * @param now the virtual time in milliseconds since the start of the run
   */
  public MarkRecorder(
      Marks marks, Mongods mongods, BooleanSupplier somewhereWritable, LongSupplier now) {
    this.marks = marks;
    this.mongods = mongods;
    this.somewhereWritable = somewhereWritable;
    this.now = now;
  }

  @Override
  public void decided(Snapshot snapshot, Decision decision) {
    String rule = decision.reason().rule();
    if (definesMembers.add(rule)) {
      marks.reached(ExpectedMarks.rule(rule));
    }
    if (decision instanceof Decision.Act(Action.StepUp(long term), var _)
        && snapshot.memory().lastPrimary().filter(seen -> seen.term() < term).isPresent()) {
      marks.reached(ExpectedMarks.ELECTION_HELD_AGAIN);
    }
    if (decision instanceof Decision.Act(Action.ForceReconfig force, var _)
        && rule.equals("fence-after-recovery")) {
      marks.reached(ExpectedMarks.LEFT_OUT_IS_BACK);
    }
    switch (snapshot.ownMongod()) {
      case Mongod.InSet own when own.writable() -> asPrimary(snapshot, own);
      case Mongod.InSet own -> asFollower(snapshot, own);
      case Mongod.Uninitiated own -> asEmpty(snapshot);
      case Mongod.Removed removed -> asRemoved(snapshot, decision);
      case Mongod.Unknown unknown -> {}
    }
  }

  private void asPrimary(Snapshot snapshot, Mongod.InSet own) {
    for (PeerView peer : own.peers()) {
      if (peer.healthy()) {
        Long since = unhealthySince.remove(peer.id());
        if (since != null && isLong(since)) {
          marks.reached(LegacyFailure.EVICTION);
        }
      } else if (isLong(unhealthySince.computeIfAbsent(peer.id(), id -> now.getAsLong()))
          && isDead(snapshot, own, peer)) {
        marks.reached(LegacyFailure.ENDLESS_ADD_REMOVE);
      }
    }
    if (own.config().members().size() > MOST_VOTERS
        && own.config().voters().size() == MOST_VOTERS) {
      marks.reached(LegacyFailure.MORE_THAN_SEVEN);
    }
    interrupted(snapshot);
  }

  private boolean isLong(long since) {
    return now.getAsLong() - since > UNHEALTHY;
  }

  private boolean isDead(Snapshot snapshot, Mongod.InSet own, PeerView peer) {
    return own.config()
        .member(peer.id())
        .flatMap(member -> snapshot.pod(member.host()))
        .filter(pod -> mongods.at(pod.name()).isPresent())
        .isEmpty();
  }

  private void asFollower(Snapshot snapshot, Mongod.InSet own) {
    interrupted(snapshot);
    List<Member> voters = own.config().voters();
    long healthy =
        voters.stream().filter(v -> own.peer(v.id()).filter(PeerView::healthy).isPresent()).count();
    if (own.primary().isEmpty()
        && healthy < own.config().majority()
        && somewhereWritable.getAsBoolean()) {
      marks.reached(LegacyFailure.SPLIT_BRAIN);
    }
  }

  /**
   * Marks the run if a sidecar that has just started finds a set whose initiation is not completed
   * in the state ConfigMap.
   */
  private void interrupted(Snapshot snapshot) {
    if (snapshot.record() instanceof PersistedState.Initiating
        && snapshot.memory().lastPrimary().equals(SidecarMemory.NONE.lastPrimary())) {
      marks.reached(LegacyFailure.HALF_NAMED_SET);
    }
  }

  private void asEmpty(Snapshot snapshot) {
    boolean lowest =
        snapshot.statefulSet() instanceof StatefulSetView.Known set
            && snapshot.selfPod().filter(p -> p.ordinal() == set.firstOrdinal()).isPresent();
    boolean hidden =
        snapshot.pods().stream()
            .anyMatch(pod ->
                snapshot.mongod(pod.name()) instanceof Mongod.Unknown
                    && mongods.at(pod.name()).flatMap(m -> m.config()).isPresent());
    if (lowest && hidden) {
      marks.reached(LegacyFailure.SECOND_SET);
    }
  }

  private void asRemoved(Snapshot snapshot, Decision decision) {
    if (decision instanceof Decision.Refuse
        && snapshot.pods().stream()
            .allMatch(p -> snapshot.mongod(p.name()) instanceof Mongod.Removed)) {
      marks.reached(LegacyFailure.ALL_ADDRESSES_NEW);
    }
  }

  @Override
  public void acts(Snapshot snapshot, Action action, long readStart) {
    if (action instanceof Action.Reconfig(var from, var to)) {
      long added = to.members().stream().filter(m -> from.member(m.id()).isEmpty()).count();
      if (added > 1) {
        marks.reached(LegacyFailure.SEVERAL_VOTERS);
      }
      if (usesAnotherId(snapshot, from, to)) {
        marks.reached(LegacyFailure.REUSED_ID);
      }
      if (to.members().size() < from.members().size() && losesHalf(snapshot, from)) {
        marks.reached(LegacyFailure.SCALE_DOWN);
      }
    }
  }

  /** Returns whether an ordinal comes back whose number was used as an {@code _id} before. */
  private static boolean usesAnotherId(
      Snapshot snapshot, ReplicaSetConfig from, ReplicaSetConfig to) {
    return snapshot.statefulSet() instanceof StatefulSetView.Known set
        && to.members().stream()
            .filter(m -> from.member(m.id()).isEmpty())
            .anyMatch(m -> {
              OptionalInt ordinal = set.ordinalOf(m.host());
              return ordinal.isPresent() && ordinal.getAsInt() < m.id();
            });
  }

  private static boolean losesHalf(Snapshot snapshot, ReplicaSetConfig from) {
    if (!(snapshot.statefulSet() instanceof StatefulSetView.Known set)) {
      return false;
    }
    List<Member> voters = from.voters();
    long going =
        voters.stream()
            .map(v -> set.ordinalOf(v.host()))
            .filter(o -> o.isPresent() && !set.wants(o.getAsInt()))
            .count();
    return going > 0 && voters.size() - going < from.majority();
  }

  @Override
  public void done(Snapshot snapshot, Action action, Outcome outcome) {
    if (action instanceof Action.RaiseCompatibility && outcome instanceof Outcome.Done) {
      marks.reached(ExpectedMarks.FEATURES_RAISED);
    }
    if (action instanceof Action.Reconfig && outcome instanceof Outcome.Stale) {
      marks.reached(LegacyFailure.STALE_PLAN);
    }
    if (action instanceof Action.Reconfig
        && outcome instanceof Outcome.Stale(String why)
        && why.startsWith(StatefulSetCache.OLD_VIEW)) {
      marks.reached(ExpectedMarks.OLD_VIEW);
    }
  }
}
