package io.setkeeper.simulator.keeper;

import io.setkeeper.core.backup.SeedAnswer;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.simulator.kubernetes.ApiServer;
import io.setkeeper.simulator.mongod.Mongods;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.mongod.SimulatedUsers;
import io.setkeeper.simulator.time.Network;
import io.setkeeper.simulator.time.SeededRandom;
import io.setkeeper.simulator.time.VirtualTime;
import io.setkeeper.simulator.trace.Trace;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The environment that all sidecars of a run share.
 *
 * @param observers receive the sidecars' decisions and actions, in this order
 */
public record SimulationContext(
    VirtualTime timeline,
    Network network,
    SeededRandom random,
    Mongods mongods,
    ApiServer api,
    SimulatedUsers users,
    Trace trace,
    Policy policy,
    KeeperMutation mutation,
    List<SidecarObserver> observers) {

  /** Returns whether the API server is up, and the pod and the API server reach each other. */
  boolean reachesApi(String pod) {
    return api.isUp() && mongods.reachesApi(pod);
  }

  /** Returns the seed requests in the mongod at a place, if it answers. */
  Optional<Map<String, Optional<SeedAnswer>>> seedRequests(String place) {
    return mongods
        .at(place)
        .filter(SimulatedMongod::takesConnections)
        .map(it -> it.volume().seedRequests());
  }
}
