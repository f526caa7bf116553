/** The reports about the backups of a replica set. */
@NullMarked
package io.setkeeper.backup.report;

import org.jspecify.annotations.NullMarked;
