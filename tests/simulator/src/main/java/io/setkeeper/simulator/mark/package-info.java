/**
 * The marks of a run: the reconciler's rules that made a decision, and the situations in which the
 * old sidecar fails. What no seed reaches is not tested.
 */
@NullMarked
package io.setkeeper.simulator.mark;

import org.jspecify.annotations.NullMarked;
