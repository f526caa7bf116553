/** The runs with two sites: an active site and its standby. */
@NullMarked
package io.setkeeper.simulator.standby;

import org.jspecify.annotations.NullMarked;
