/** Volumes as the service sees them, and its decisions. Pure: no I/O, no clock, no threads. */
@NullMarked
package io.setkeeper.glusterfs.volume;

import org.jspecify.annotations.NullMarked;
