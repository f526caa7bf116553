/**
 * The status of a replica set, as seen from outside. The sidecar's own reconciler, applied to a
 * snapshot, decides whether the set is whole.
 */
@NullMarked
package io.setkeeper.status;

import org.jspecify.annotations.NullMarked;
