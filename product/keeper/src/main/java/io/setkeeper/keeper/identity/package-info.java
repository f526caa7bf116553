/** What the sidecar finds out at its start: which replica set its pod belongs to, and its names. */
@NullMarked
package io.setkeeper.keeper.identity;

import org.jspecify.annotations.NullMarked;
