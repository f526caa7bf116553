/** {@code setkeeper undo}: the connections, the worker and the messages around the undo itself. */
@NullMarked
package io.setkeeper.undo;

import org.jspecify.annotations.NullMarked;
