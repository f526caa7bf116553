/**
 * The histories of clients: the program that records one, and the checker that judges it.
 *
 * <p>The data are lists of numbers, one document each. A write appends a number that no other write
 * has. So the lists at the end show which writes were applied, how often, and in which order.
 */
@NullMarked
package io.setkeeper.e2e.history;

import org.jspecify.annotations.NullMarked;
