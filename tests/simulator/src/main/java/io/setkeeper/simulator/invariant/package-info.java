/**
 * The safety rules that the simulator checks after every event. None of them reads the reason of a
 * decision: they judge what is done, not why.
 */
@NullMarked
package io.setkeeper.simulator.invariant;

import org.jspecify.annotations.NullMarked;
