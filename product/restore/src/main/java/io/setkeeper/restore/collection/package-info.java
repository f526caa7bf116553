/** The restore of collections into the running replica set or sharded cluster. */
@NullMarked
package io.setkeeper.restore.collection;

import org.jspecify.annotations.NullMarked;
