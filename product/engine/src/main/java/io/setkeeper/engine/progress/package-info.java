/** Which operations are in progress on a set, as its state shows. Nothing here changes the set. */
@NullMarked
package io.setkeeper.engine.progress;

import org.jspecify.annotations.NullMarked;
