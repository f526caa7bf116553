/**
 * The sidecar's part in a base backup from a VolumeSnapshot: it creates, reads and deletes the
 * objects.
 */
@NullMarked
package io.setkeeper.kubernetes.snapshot;

import org.jspecify.annotations.NullMarked;
