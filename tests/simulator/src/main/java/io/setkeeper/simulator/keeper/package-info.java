/**
 * The simulated sidecars. They run the production control loop in virtual time. Reads and actions
 * take time, can fail, and can be interrupted between any two steps.
 */
@NullMarked
package io.setkeeper.simulator.keeper;

import org.jspecify.annotations.NullMarked;
