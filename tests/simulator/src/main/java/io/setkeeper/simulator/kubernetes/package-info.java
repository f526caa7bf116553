/**
 * A model of Kubernetes, as far as the safety of a sidecar depends on it: an API server with
 * compare-and-set, watches that lag, a StatefulSet controller, and nodes that run and terminate its
 * pods.
 */
@NullMarked
package io.setkeeper.simulator.kubernetes;

import org.jspecify.annotations.NullMarked;
