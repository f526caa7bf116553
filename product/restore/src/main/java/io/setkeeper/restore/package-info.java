/** Restores from backups. The modes are {@code newset}, {@code collection} and {@code inplace}. */
@NullMarked
package io.setkeeper.restore;

import org.jspecify.annotations.NullMarked;
