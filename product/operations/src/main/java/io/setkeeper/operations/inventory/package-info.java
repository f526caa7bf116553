/** Finds the operations that are in progress or were interrupted. */
@NullMarked
package io.setkeeper.operations.inventory;

import org.jspecify.annotations.NullMarked;
