/**
 * The test of the simulator itself: sidecars with one rule switched off, each of which the
 * simulator must detect. A rule whose absence goes unnoticed is not tested.
 */
@NullMarked
package io.setkeeper.simulator.mutant;

import org.jspecify.annotations.NullMarked;
