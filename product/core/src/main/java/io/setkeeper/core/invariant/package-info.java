/**
 * The invariants of a reconfig that the sidecar or the end-to-end tests check as well as the
 * simulator, which has the others.
 */
@NullMarked
package io.setkeeper.core.invariant;

import org.jspecify.annotations.NullMarked;
