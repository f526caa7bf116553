/**
 * The decisions of {@code backup pull}, which copies backups into an isolated repository and trusts
 * nothing in its source. Pure.
 */
@NullMarked
package io.setkeeper.repository.isolated;

import org.jspecify.annotations.NullMarked;
