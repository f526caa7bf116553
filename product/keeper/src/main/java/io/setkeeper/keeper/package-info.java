/**
 * The sidecar of one pod of a replica set. It reads its settings from the environment, runs the
 * control loop, and reports what it does.
 */
@NullMarked
package io.setkeeper.keeper;

import org.jspecify.annotations.NullMarked;
