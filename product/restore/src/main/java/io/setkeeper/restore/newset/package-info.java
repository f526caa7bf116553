/** The restore of a replica set or a sharded cluster into a new one beside it. */
@NullMarked
package io.setkeeper.restore.newset;

import org.jspecify.annotations.NullMarked;
