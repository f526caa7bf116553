/** The return of a fenced site as the standby. */
@NullMarked
package io.setkeeper.operations.standby.rejoin;

import org.jspecify.annotations.NullMarked;
