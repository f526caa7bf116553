/** The request to drain a shard, with its checks and its progress. */
@NullMarked
package io.setkeeper.operations.sharding.drain;

import org.jspecify.annotations.NullMarked;
