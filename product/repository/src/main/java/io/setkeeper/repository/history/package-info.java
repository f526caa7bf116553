/**
 * What the repository has, which seconds can be restored from it, and which base backup is due.
 * Pure.
 */
@NullMarked
package io.setkeeper.repository.history;

import org.jspecify.annotations.NullMarked;
