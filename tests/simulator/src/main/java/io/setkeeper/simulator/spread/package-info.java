/** The runs in which pods share nodes and zones, and a command spreads them. */
@NullMarked
package io.setkeeper.simulator.spread;

import org.jspecify.annotations.NullMarked;
