package io.setkeeper.manifests.model;

/**
 * How strictly pods are kept apart. The names are the values of the chart's {@code zones.spread}.
 */
public enum Spreading {
  /** Separate nodes and zones, if there are enough. */
  preferred,
  /** A node for each pod and three zones, or a pod is not scheduled. */
  required
}
