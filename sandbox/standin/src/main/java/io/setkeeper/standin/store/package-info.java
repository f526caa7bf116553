/**
 * The data of one member, in memory: collections, the replies to retryable writes, the effect of
 * each log entry, and snapshots on disk. The same entries produce the same data on every member.
 */
@NullMarked
package io.setkeeper.standin.store;

import org.jspecify.annotations.NullMarked;
