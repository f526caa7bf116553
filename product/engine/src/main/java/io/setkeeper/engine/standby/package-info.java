/** What all operations must know about a set with a standby. */
@NullMarked
package io.setkeeper.engine.standby;

import org.jspecify.annotations.NullMarked;
