/**
 * The runs of the simulator: a simulated cluster for each seed, the checker that tests every event
 * against the invariants, and campaigns of many seeds.
 */
@NullMarked
package io.setkeeper.simulator.run;

import org.jspecify.annotations.NullMarked;
