/**
 * The explanation of what a sidecar would do next to a replica set, and why. It changes nothing.
 */
@NullMarked
package io.setkeeper.status.explain;

import org.jspecify.annotations.NullMarked;
