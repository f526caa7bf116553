/** The init container that gives an empty member of a running set its data from the backups. */
@NullMarked
package io.setkeeper.backup.seed;

import org.jspecify.annotations.NullMarked;
