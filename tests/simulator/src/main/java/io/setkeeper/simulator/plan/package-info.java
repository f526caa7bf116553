/**
 * The simulated commands that change a running set while other faults happen. They follow the
 * production plans of {@link io.setkeeper.core.plan}.
 */
@NullMarked
package io.setkeeper.simulator.plan;

import org.jspecify.annotations.NullMarked;
