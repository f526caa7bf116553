/** The conversion of a replica set into a shard, and the drain of a shard. */
@NullMarked
package io.setkeeper.operations.sharding;

import org.jspecify.annotations.NullMarked;
