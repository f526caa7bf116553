package io.setkeeper.simulator.kubernetes;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.loop.LeaseAge;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.simulator.time.VirtualTime;
import io.setkeeper.simulator.trace.Trace;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The simulated API server. It has one true state, and changes its objects by compare-and-set. A
 * client that reaches it calls its methods at the moment when the request arrives. The caller
 * simulates the way there and back.
 */
public final class ApiServer {

  private static final String LANE = "api";

  private final VirtualTime timeline;
  private final Trace trace;
  private final List<Runnable> watchers = new ArrayList<>();
  private final List<Runnable> waiting = new ArrayList<>();
  private final List<Wanted> history = new ArrayList<>();
  private ClusterState state;
  private boolean up = true;
  private long downSince;
  private long upSince = Long.MIN_VALUE;
  private long revision = 1;
  private long statefulSetVersion;

  private record Wanted(long since, StatefulSetView.Known statefulSet) {}

  public ApiServer(VirtualTime timeline, Trace trace, ClusterState state) {
    this.timeline = timeline;
    this.trace = trace;
    this.state = state;
    history.add(new Wanted(timeline.now(), state.statefulSet()));
  }

  public ClusterState state() {
    return state;
  }

  public boolean isUp() {
    return up;
  }

  /** Returns whether it has been up all the time since a moment. */
  public boolean hasBeenUpSince(long moment) {
    return up && upSince <= moment;
  }

  /**
   * Returns for how many milliseconds the API server had been down at a moment; 0 while it is up.
   */
  public long unavailableFor(long moment) {
    return up ? 0 : Math.max(0, moment - downSince);
  }

  /** Starts an outage. */
  public void down() {
    downSince = up ? timeline.now() : downSince;
    up = false;
  }

  /** Ends an outage. Everything that waited for the end runs now. */
  public void up() {
    upSince = up ? upSince : timeline.now();
    up = true;
    List<Runnable> due = List.copyOf(waiting);
    waiting.clear();
    due.forEach(Runnable::run);
    List.copyOf(watchers).forEach(Runnable::run);
  }

  /** Runs something now, or at the end of an outage. */
  void whenUp(Runnable what) {
    if (up) {
      what.run();
    } else {
      waiting.add(what);
    }
  }

  /** Adds a watcher, which runs after every change. */
  public void watch(Runnable watcher) {
    watchers.add(watcher);
  }

  public void unwatch(Runnable watcher) {
    watchers.remove(watcher);
  }

  /** Returns every version of the StatefulSet that existed between a moment and now. */
  public List<StatefulSetView.Known> wantedSince(long moment) {
    List<StatefulSetView.Known> wanted = new ArrayList<>();
    for (int i = history.size() - 1; i >= 0; i--) {
      wanted.add(history.get(i).statefulSet());
      if (history.get(i).since() <= moment) {
        break;
      }
    }
    return wanted;
  }

  /** Returns whether such a phase of a migration was ever requested. */
  public boolean wasRequested(Predicate<Join.Phase> phase) {
    return history.stream()
        .anyMatch(it -> it.statefulSet().annotations().join().phase().filter(phase).isPresent());
  }

  /** The {@code resourceVersion} of the StatefulSet. */
  public long statefulSetVersion() {
    return statefulSetVersion;
  }

  /** Notes a change of the StatefulSet that no sidecar reads, such as one of its status. */
  public void touchStatefulSet() {
    statefulSetVersion++;
  }

  /** Changes the StatefulSet as a user does. */
  public void order(String what, UnaryOperator<StatefulSetView.Known> change) {
    StatefulSetView.Known changed = change.apply(state.statefulSet());
    trace.add(timeline.now(), LANE, Trace.Kind.ORDER, what);
    history.add(new Wanted(timeline.now(), changed));
    if (!changed.equals(state.statefulSet())) {
      touchStatefulSet();
    }
    change(state.with(changed));
  }

  void change(ClusterState changed) {
    state = changed;
    List.copyOf(watchers).forEach(Runnable::run);
  }

  /**
   * Creates the state ConfigMap if there was none, or replaces exactly the version that was read.
   */
  public Outcome write(PersistedState from, PersistedState to) {
    String before = version(from);
    String now = version(state.record());
    if (!before.equals(now)) {
      return new Outcome.Stale("409 Conflict: the record has changed");
    }
    change(state.with(withVersion(to, Long.toString(++revision))));
    if (trace.isRecording()) {
      trace.add(timeline.now(), LANE, Trace.Kind.OUTCOME, "the record is now " + state.record());
    }
    return new Outcome.Done();
  }

  /** Deletes the state ConfigMap, as a user does. */
  public void deleteRecord() {
    change(state.with(new PersistedState.None()));
  }

  /**
   * Takes the Lease for a pod, if the Lease has not changed since that pod read it.
   *
   * @param clock the time by the pod's clock
   */
  public Outcome takeLease(String pod, LeaseView seen, Instant clock) {
    if (!state.lease().equals(seen)) {
      return new Outcome.Stale("409 Conflict: the Lease has changed");
    }
    change(state.with(new LeaseView.Held(pod, clock.plus(LeaseAge.DURATION))));
    return new Outcome.Done();
  }

  private static String version(PersistedState record) {
    return switch (record) {
      case PersistedState.Initiating initiating -> initiating.resourceVersion();
      case PersistedState.Initiated initiated -> initiated.resourceVersion();
      case PersistedState.None none -> "";
      case PersistedState.Unknown unknown -> "?";
    };
  }

  static PersistedState withVersion(PersistedState record, String version) {
    return switch (record) {
      case PersistedState.Initiating r ->
          new PersistedState.Initiating(version, r.pod(), r.podUid(), r.claimUids());
      case PersistedState.Initiated r -> r.withResourceVersion(version);
      case PersistedState.None none -> none;
      case PersistedState.Unknown unknown -> unknown;
    };
  }
}
