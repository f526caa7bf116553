/**
 * The objects of a sandbox or a cluster as the command reads them, with fabric8's client and a
 * kubeconfig. Objects stay JSON trees, because fabric8's typed models would cost each call half a
 * second.
 */
@NullMarked
package io.setkeeper.remote.cluster;

import org.jspecify.annotations.NullMarked;
