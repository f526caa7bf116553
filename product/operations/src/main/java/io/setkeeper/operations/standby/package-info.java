/** The operations on a set with a standby: the switch, the promotion and the removal. */
@NullMarked
package io.setkeeper.operations.standby;

import org.jspecify.annotations.NullMarked;
