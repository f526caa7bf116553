/** What the operations on all parts of a sharded cluster share. */
@NullMarked
package io.setkeeper.operations.sharding.cluster;

import org.jspecify.annotations.NullMarked;
