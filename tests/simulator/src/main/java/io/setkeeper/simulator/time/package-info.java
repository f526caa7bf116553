/**
 * The virtual time, the random source and the simulated network. They make a run depend on nothing
 * but its seed.
 */
@NullMarked
package io.setkeeper.simulator.time;

import org.jspecify.annotations.NullMarked;
