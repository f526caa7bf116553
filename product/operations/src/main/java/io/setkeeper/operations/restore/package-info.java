/**
 * The backups of a sandbox's replica sets: the folder, the container that fills it, and restores.
 */
@NullMarked
package io.setkeeper.operations.restore;

import org.jspecify.annotations.NullMarked;
