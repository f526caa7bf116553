/** What a snapshot shows of a migration: the source's members, its primary, and the progress. */
@NullMarked
package io.setkeeper.core.join;

import org.jspecify.annotations.NullMarked;
