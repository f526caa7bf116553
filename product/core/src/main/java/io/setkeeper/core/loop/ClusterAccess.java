package io.setkeeper.core.loop;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.Snapshot;

/**
 * The access that one sidecar has to Kubernetes and to the mongods. Neither method throws because
 * of what a server answers.
 */
public interface ClusterAccess {
  /** The sources that a snapshot may use. */
  enum Freshness {
    /** Kubernetes' objects may come from an informer's cache. */
    CACHED,
    /**
     * The StatefulSet, pods, PVCs, state ConfigMap and Lease are read from the API server itself.
     */
    FRESH
  }

  /** Reads everything once. What can't be read is unknown in the snapshot. */
  Snapshot snapshot(Freshness freshness);

  /** Carries out one action, once, without retries. */
  Outcome perform(Action action);
}
