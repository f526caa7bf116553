/**
 * The changes of a running set that take several steps, such as an upgrade. Each one is an {@link
 * io.setkeeper.operations.Operation}, with a package of its own. Nothing here sleeps, prints, or
 * reads the clock or the variables of the process.
 */
@NullMarked
package io.setkeeper.operations;

import org.jspecify.annotations.NullMarked;
