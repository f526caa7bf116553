/**
 * The history of a replica set, and the decisions on what enters it. No rule of the control loop
 * reads it.
 */
@NullMarked
package io.setkeeper.history;

import org.jspecify.annotations.NullMarked;
