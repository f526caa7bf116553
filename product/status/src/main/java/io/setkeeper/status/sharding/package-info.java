/** The status of a sharded cluster: its sets, routers and shards. */
@NullMarked
package io.setkeeper.status.sharding;

import org.jspecify.annotations.NullMarked;
