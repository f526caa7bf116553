/**
 * The changes of a running set that take several steps, such as an upgrade. Each one is a {@link
 * io.setkeeper.operations.Change}, and {@link io.setkeeper.operations.OperationRunner} makes it.
 */
@NullMarked
package io.setkeeper.operations;

import org.jspecify.annotations.NullMarked;
