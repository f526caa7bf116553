/**
 * The HTML page of a run. The input is a list of events and the output is a text; the package does
 * no I/O.
 */
@NullMarked
package io.setkeeper.simulator.report;

import org.jspecify.annotations.NullMarked;
