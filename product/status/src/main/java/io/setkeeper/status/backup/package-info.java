/** The settings and the state of a set's backups, and the directory with a sandbox's repository. */
@NullMarked
package io.setkeeper.status.backup;

import org.jspecify.annotations.NullMarked;
