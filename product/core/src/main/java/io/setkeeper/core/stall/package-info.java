/** The detection of a mongod that runs, but makes no progress. */
@NullMarked
package io.setkeeper.core.stall;

import org.jspecify.annotations.NullMarked;
