/** The archived oplog, and the mongod's own. */
@NullMarked
package io.setkeeper.backup.oplog;

import org.jspecify.annotations.NullMarked;
