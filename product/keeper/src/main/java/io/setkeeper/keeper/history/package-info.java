/** The sidecar's part in the history of its set. */
@NullMarked
package io.setkeeper.keeper.history;

import org.jspecify.annotations.NullMarked;
