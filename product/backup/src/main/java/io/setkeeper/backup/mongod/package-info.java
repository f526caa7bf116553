/** Mongods that are started on copied files, to recover and to read them. */
@NullMarked
package io.setkeeper.backup.mongod;

import org.jspecify.annotations.NullMarked;
