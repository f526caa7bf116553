/**
 * Readers of snapshots. A snapshot combines the state of the Kubernetes objects with that of the
 * mongods. The sidecar reads it from inside its pod, {@code setkeeper status} from outside.
 */
@NullMarked
package io.setkeeper.keeper.access;

import org.jspecify.annotations.NullMarked;
