/** The conversion of a running replica set into the first shard of a cluster. */
@NullMarked
package io.setkeeper.operations.sharding.convert;

import org.jspecify.annotations.NullMarked;
