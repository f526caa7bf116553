/** The status of a replica set's two sites: the active one and its standby. */
@NullMarked
package io.setkeeper.status.standby;

import org.jspecify.annotations.NullMarked;
