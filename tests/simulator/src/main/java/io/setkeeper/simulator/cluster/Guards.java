package io.setkeeper.simulator.cluster;

import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.simulator.keeper.SimulatedSidecars;
import io.setkeeper.simulator.kubernetes.ApiServer;
import io.setkeeper.simulator.kubernetes.WatchCache;
import io.setkeeper.simulator.mongod.Mongods;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.time.Network;
import io.setkeeper.simulator.time.VirtualTime;

/**
 * The sidecars that can keep a mongod out of an election after its config was replaced. Its own
 * sidecar can freeze it without any other help. The sidecar of another member can only force a new
 * config on its own mongod. It does so after a recovery request, so it must read the state
 * ConfigMap, its mongod must find itself in the config, and the heartbeats between the two mongods
 * must arrive.
 */
record Guards(
    VirtualTime timeline,
    Network network,
    ApiServer api,
    Mongods mongods,
    SimulatedSidecars sidecars) {
  /** The time that a sidecar may need to help another member: two passes whose calls time out. */
  private static final long TO_FREEZE = 5_000;

  /** After an outage, a broken watch may go unnoticed for some time. */
  private static final long TO_READ = WatchCache.PING + TO_FREEZE;

  /** Returns whether any sidecar had the time to keep a pod's mongod out of an election. */
  boolean hadTime(String pod) {
    return hasRun(pod)
        || mongods.at(pod).flatMap(SimulatedMongod::config).filter(this::isReplacedByOrder).stream()
            .flatMap(config -> config.members().stream())
            .map(Member::host)
            .flatMap(host -> mongods.resolve(host).stream())
            .anyMatch(other -> !other.equals(pod) && hadTime(other, pod));
  }

  private boolean isReplacedByOrder(ReplicaSetConfig config) {
    return api.state().record() instanceof PersistedState.Initiated record
        && record
            .lastOrder()
            .filter(order -> order.oldestVersion() <= record.oldestVersion())
            .filter(order -> order.replaces(config))
            .isPresent();
  }

  private boolean hadTime(String other, String pod) {
    long now = timeline.now();
    return hasRun(other)
        && mongods.at(other).filter(it -> it.hasBeenMemberSince(now - TO_FREEZE)).isPresent()
        && api.hasBeenUpSince(now - TO_READ)
        && network.haveReachedEachOtherSince(other, Network.API, now - TO_READ)
        && network.haveReachedEachOtherSince(other, pod, now - TO_FREEZE);
  }

  private boolean hasRun(String pod) {
    // A sidecar has no more time for its own mongod than that mongod waits after its start.
    long timeout =
        mongods
            .at(pod)
            .flatMap(SimulatedMongod::config)
            .map(config -> config.failover().electionTimeout().toMillis())
            .orElse(TO_FREEZE);
    long since = timeline.now() - Math.min(TO_FREEZE, timeout);
    return sidecars.in(pod).filter(it -> it.hasRunSince(since)).isPresent()
        && mongods.at(pod).filter(it -> it.hasRunSince(since)).isPresent();
  }
}
