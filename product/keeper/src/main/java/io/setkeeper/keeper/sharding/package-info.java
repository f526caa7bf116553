/** The work of the config primary's sidecar on its sharded cluster. */
@NullMarked
package io.setkeeper.keeper.sharding;

import org.jspecify.annotations.NullMarked;
