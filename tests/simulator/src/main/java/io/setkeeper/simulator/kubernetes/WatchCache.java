package io.setkeeper.simulator.kubernetes;

import io.setkeeper.core.loop.LeaseAge;
import io.setkeeper.core.loop.PersistedStateCache;
import io.setkeeper.core.loop.StatefulSetCache;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pvc;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.simulator.time.Network;
import io.setkeeper.simulator.time.SeededRandom;
import io.setkeeper.simulator.time.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The informers of a sidecar. Three watches show the StatefulSet, the pods and the state ConfigMap.
 * Each watch has its own lag, keeps the order, and may skip intermediate states. PVCs and the Lease
 * are as they were last read, as in the production adapter (module kubernetes, InformerCache).
 */
public final class WatchCache {
  /** The delay before a broken watch is opened again. */
  private static final long RELIST = 1_000;

  /** The time until a client notices a dead connection, because its pings are not answered. */
  public static final long PING = 30_000;

  private final ApiServer api;
  private final VirtualTime timeline;
  private final Network network;
  private final SeededRandom random;
  private final String place;
  private final Runnable onChange;
  private final Runnable watcher = this::changed;
  private final Watch statefulSet = new Watch();
  private final Watch pods = new Watch();
  private final Watch record = new Watch();
  private @Nullable ClusterState lastSent;
  private List<Pvc> pvcs = List.of();
  private LeaseView lease = new LeaseView.Free();
  private LeaseAge leaseAge = LeaseAge.UNREAD;
  private PersistedStateCache recordCache = PersistedStateCache.EMPTY;
  private final StatefulSetCache statefulSetCache = new StatefulSetCache();
  private boolean closed;
  private boolean broken;
  private long listedAt;
  private long stalledUntil;
  private long heardAt;
  private long connectedAt;

  /** One watch, with the number of states that were sent and the latest one that arrived. */
  private static final class Watch {
    private int sent;
    private int shown;
    private @Nullable ClusterState state;
  }

  /** Opens the watches for the sidecar at a place. */
  public WatchCache(
      ApiServer api,
      VirtualTime timeline,
      Network network,
      SeededRandom random,
      String place,
      Runnable onChange) {
    this.api = api;
    this.timeline = timeline;
    this.network = network;
    this.random = random;
    this.place = place;
    this.onChange = onChange;
    listedAt = timeline.now();
    api.watch(watcher);
    changed();
  }

  public void close() {
    closed = true;
    api.unwatch(watcher);
  }

  /** Shows no updates until a moment. */
  public void stall(long until) {
    stalledUntil = until;
  }

  /** Returns what the watches show, or empty until each has shown something. */
  public Optional<ClusterState> cached() {
    if (statefulSet.state == null || pods.state == null || record.state == null) {
      return Optional.empty();
    }
    return Optional.of(
        new ClusterState(
            newest(statefulSet.state.statefulSet().withFresh(false)),
            pods.state.pods(),
            pvcs,
            record(record.state.record()),
            lease));
  }

  private StatefulSetView.Known newest(StatefulSetView.Known watched) {
    return statefulSetCache.newest(watched, disconnectedFor()) instanceof StatefulSetView.Known set
        ? set
        : watched;
  }

  /** Whether the API server's changes arrive now. */
  public boolean isConnected() {
    return api.isUp() && network.reaches(Network.API, place) && timeline.now() >= stalledUntil;
  }

  /**
   * Returns whether the StatefulSet must be read again before a reconfig that was decided on this
   * view.
   */
  public boolean mustReadStatefulSet(StatefulSetView decidedOn) {
    return StatefulSetCache.mustBeRead(decidedOn, disconnectedFor());
  }

  /** Returns why that reconfig must be dropped, given the StatefulSet that was read, or empty. */
  public Optional<String> objection(StatefulSetView decidedOn, StatefulSetView now) {
    return statefulSetCache.objection(decidedOn, now);
  }

  /**
   * Returns for how long the watch has been disconnected. As in the production adapter, the time
   * counts from the last call at which it was connected.
   */
  private Duration disconnectedFor() {
    long now = timeline.now();
    if (isConnected()) {
      heardAt = now;
    }
    if (api.isUp() && now - heardAt < PING) {
      connectedAt = now;
    }
    return Duration.ofMillis(now - connectedAt);
  }

  /** Returns the Lease that was just read, with its end by the sidecar's clock. */
  public LeaseView measured(LeaseView read, Instant clock) {
    leaseAge = leaseAge.after(read, clock);
    return leaseAge.measured(read);
  }

  /** Takes over what was read directly from the API server. */
  public void readAll(List<Pvc> readPvcs, PersistedState readRecord, LeaseView readLease) {
    pvcs = readPvcs;
    lease = readLease;
    recordCache = PersistedStateCache.EMPTY;
    wrote(readRecord);
  }

  /**
   * Takes over a state ConfigMap that this sidecar wrote. It is used until the watch shows a
   * change.
   */
  public void wrote(PersistedState written) {
    if (record.state != null && !(written instanceof PersistedState.Unknown)) {
      recordCache = recordCache.with(record.state.record(), written);
    }
  }

  private PersistedState record(PersistedState watched) {
    recordCache = recordCache.after(watched);
    return recordCache.newest(watched);
  }

  private void changed() {
    if (closed || broken) {
      return;
    }
    if (!isConnected()) {
      broken = true;
      timeline.after(RELIST, this::relist);
      return;
    }
    ClusterState now = api.state();
    ClusterState before = lastSent;
    lastSent = now;
    if (before == null || !before.statefulSet().equals(now.statefulSet())) {
      deliver(statefulSet, now);
    }
    if (before == null || !before.pods().equals(now.pods())) {
      deliver(pods, now);
    }
    if (before == null || !before.record().equals(now.record())) {
      deliver(record, now);
    }
  }

  private void relist() {
    listedAt = timeline.now();
    broken = false;
    changed();
  }

  private void deliver(Watch watch, ClusterState state) {
    int number = ++watch.sent;
    timeline.after(
        lag(),
        () -> {
          if (!closed && number > watch.shown) {
            boolean isNews = watch != record || isAnotherRecord(state.record());
            watch.shown = number;
            watch.state = state;
            if (watch == statefulSet) {
              statefulSetCache.watched();
            }
            if (isNews) {
              onChange.run();
            }
          }
        });
  }

  /** Whether more than the resourceVersion differs. Only that starts a pass, as in production. */
  private boolean isAnotherRecord(PersistedState next) {
    return record.state == null
        || !ApiServer.withVersion(record.state.record(), "")
            .equals(ApiServer.withVersion(next, ""));
  }

  private long lag() {
    return random.happens(0.02) ? random.between(100, 1_500) : random.between(1, 20);
  }

  /** Returns whether it has missed no change since a moment. */
  public boolean hasWatchedSince(long moment) {
    return !broken && listedAt <= moment;
  }
}
