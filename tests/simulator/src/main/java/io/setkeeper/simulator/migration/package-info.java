/** The runs in which the pods join a running replica set: their faults and invariants. */
@NullMarked
package io.setkeeper.simulator.migration;

import org.jspecify.annotations.NullMarked;
