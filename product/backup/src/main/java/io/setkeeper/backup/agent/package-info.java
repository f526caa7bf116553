/** The process that makes the backups, and the one that restores one. */
@NullMarked
package io.setkeeper.backup.agent;

import org.jspecify.annotations.NullMarked;
