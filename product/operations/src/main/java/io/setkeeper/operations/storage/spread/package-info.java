/** The operation that spreads the voters of a set over nodes and zones again. */
@NullMarked
package io.setkeeper.operations.storage.spread;

import org.jspecify.annotations.NullMarked;
