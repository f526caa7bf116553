/** The conversion of a running replica set into the first shard of a cluster. */
@NullMarked
package io.setkeeper.operations.shard;

import org.jspecify.annotations.NullMarked;
