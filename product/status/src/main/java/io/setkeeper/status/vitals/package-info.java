/** The vital signs of a replica set, and the warnings about what is running out. */
@NullMarked
package io.setkeeper.status.vitals;

import org.jspecify.annotations.NullMarked;
