/**
 * The sidecar's access to Kubernetes. It reads the StatefulSet, its pods and PVCs, the set's state
 * ConfigMap and the Lease, from watches or straight from the API server. It writes only the state
 * ConfigMap, the Lease, Events, and the label and annotations of its own pod.
 *
 * <p>It makes no decisions and retries nothing. Objects are read untyped and converted to JSON
 * trees when they arrive, because the typed models cost ten megabytes of the sidecar's memory.
 */
@NullMarked
package io.setkeeper.kubernetes;

import org.jspecify.annotations.NullMarked;
