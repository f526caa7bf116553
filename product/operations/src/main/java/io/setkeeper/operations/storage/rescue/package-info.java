/** The rescue of what only a member's volume has, before an operation deletes that volume. */
@NullMarked
package io.setkeeper.operations.storage.rescue;

import org.jspecify.annotations.NullMarked;
