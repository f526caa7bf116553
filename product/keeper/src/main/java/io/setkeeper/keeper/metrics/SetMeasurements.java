package io.setkeeper.keeper.metrics;

import io.setkeeper.core.join.Sites;
import io.setkeeper.core.loop.PendingRequests;
import io.setkeeper.core.quorum.Quorum;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The replica set's state in a pass, as the pod's mongod reports it.
 *
 * @param unhealthy the data-bearing voters that are not known to be healthy
 * @param lag the seconds that the mongod lags behind the primary, without the delay of its config;
 *     empty if it sees no primary, or has no data
 * @param pendingOrders the annotations whose orders are not carried out yet
 * @param unfinished the commands that have begun to change the set, and have not ended
 * @param joining whether the source of a migration, or the other site, has all votes
 */
record SetMeasurements(
    int members,
    Quorum quorum,
    int unhealthy,
    boolean primaryKnown,
    boolean primary,
    OptionalLong lag,
    ConfigVersion config,
    Set<String> pendingOrders,
    Set<String> unfinished,
    boolean joining) {
  /** The state before the first pass. */
  static final SetMeasurements UNKNOWN =
      without(new ConfigVersion(0, 0), Set.of(), Set.of(), false);

  /** The state of a mongod that does not answer or is in no set. */
  private static SetMeasurements without(
      ConfigVersion config, Set<String> pendingOrders, Set<String> unfinished, boolean joining) {
    return new SetMeasurements(
        0,
        new Quorum(0, 0),
        0,
        false,
        false,
        OptionalLong.empty(),
        config,
        pendingOrders,
        unfinished,
        joining);
  }

  /** The state in the next pass. */
  SetMeasurements next(Snapshot snapshot) {
    Set<String> orders = PendingRequests.of(snapshot);
    Set<String> plans =
        snapshot.statefulSet() instanceof StatefulSetView.Known set ? set.unfinished() : unfinished;
    boolean isJoining =
        snapshot.record() instanceof PersistedState.Unknown
            ? joining
            : snapshot.join().filter(it -> !it.needsPods()).isPresent();
    if (!(snapshot.ownMongod() instanceof Mongod.InSet in)) {
      return without(config, orders, plans, isJoining);
    }
    Optional<Sites> sites = Sites.of(snapshot, in.config());
    Quorum now = Quorum.of(in.config(), in);
    long dataBearing = in.config().voters().stream().filter(it -> !it.arbiterOnly()).count();
    return new SetMeasurements(
        in.config().members().size() - sites.map(it -> it.other().size()).orElse(0),
        now,
        (int) dataBearing - now.healthy(),
        in.primary().isPresent(),
        in.writable(),
        lag(in),
        in.config().version(),
        orders,
        plans,
        isJoining && sites.filter(Sites::isSwitching).isEmpty());
  }

  /** An arbiter has no data that could lag, nor has a new member before its initial sync. */
  private static OptionalLong lag(Mongod.InSet in) {
    long delay = in.self().map(Member::delaySecs).orElse(0L);
    return in.applied().isNone()
        ? OptionalLong.empty()
        : in.secondsBehindPrimary().stream().map(it -> Math.max(0, it - delay)).findFirst();
  }
}
