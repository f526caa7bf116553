/**
 * The random faults of a run, the limits on them, and the simulated users who scale, annotate and
 * repair the set.
 */
@NullMarked
package io.setkeeper.simulator.fault;

import org.jspecify.annotations.NullMarked;
