/** The restore of a replica set or a sharded cluster under its own names. */
@NullMarked
package io.setkeeper.restore.inplace;

import org.jspecify.annotations.NullMarked;
