/** The pull of backups into an isolated repository, with their verification there. */
@NullMarked
package io.setkeeper.backup.pull;

import org.jspecify.annotations.NullMarked;
