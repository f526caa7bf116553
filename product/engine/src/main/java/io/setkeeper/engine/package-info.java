/**
 * What all operations share. They are the changes of a running set that take several steps, such as
 * an upgrade. Each one is an {@link io.setkeeper.engine.Operation}. Nothing here sleeps, prints, or
 * reads the clock or the variables of the process.
 */
@NullMarked
package io.setkeeper.engine;

import org.jspecify.annotations.NullMarked;
