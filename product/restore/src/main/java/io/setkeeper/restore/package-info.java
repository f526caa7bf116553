/** The restore of a replica set from its backups into a new one beside it. */
@NullMarked
package io.setkeeper.restore;

import org.jspecify.annotations.NullMarked;
