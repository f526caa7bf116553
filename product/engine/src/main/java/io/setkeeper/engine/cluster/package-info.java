/** What the operations on all parts of a sharded cluster share. */
@NullMarked
package io.setkeeper.engine.cluster;

import org.jspecify.annotations.NullMarked;
