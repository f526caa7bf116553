/** The detection of a stalled mongod, and the actions that free the set from it. */
@NullMarked
package io.setkeeper.keeper.stall;

import org.jspecify.annotations.NullMarked;
