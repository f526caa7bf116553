/** The vital signs of a mongod, and the limits at which they need attention. */
@NullMarked
package io.setkeeper.core.vitals;

import org.jspecify.annotations.NullMarked;
