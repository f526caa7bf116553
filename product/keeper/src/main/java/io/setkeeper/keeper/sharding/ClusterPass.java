package io.setkeeper.keeper.sharding;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.sharding.ClusterDecision;
import io.setkeeper.core.sharding.ClusterLayout;
import io.setkeeper.core.sharding.ClusterSnapshot;
import io.setkeeper.observe.PodTransport;
import java.util.function.BooleanSupplier;

/**
 * The result of a pass of the coordinator.
 *
 * @param decision the command that runs, if there is one
 * @param servers reaches the cluster's pods
 */
public record ClusterPass(
    ClusterSnapshot snapshot, ClusterDecision decision, PodTransport servers) {
  /** A listener on the coordinator's thread. It may block. */
  public interface Listener {
    /**
     * Called before a pass asks any server, which takes long if one has failed.
     *
     * @param onDuty whether this sidecar is still the coordinator; any thread may ask
     */
    default void begun(ClusterLayout layout, ClusterServers servers, BooleanSupplier onDuty) {}

    /** Called after a pass. */
    default void taken(ClusterPass pass) {}

    /** Called when a command has ended. */
    default void ended(ClusterDecision.Act act, Outcome outcome) {}

    /** Called when this sidecar is no longer the coordinator. */
    default void resigned() {}
  }
}
