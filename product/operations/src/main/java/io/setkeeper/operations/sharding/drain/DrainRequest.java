package io.setkeeper.operations.sharding.drain;

import java.util.Optional;

/**
 * The options of a drain.
 *
 * @param ignoresRoom whether the other shards' free space is not checked
 * @param allowsBlockedWrites whether writes may fail while a database moves
 * @param removes whether the empty shard is removed regardless of change streams, or kept; empty if
 *     the user has not chosen
 */
public record DrainRequest(
    boolean ignoresRoom, boolean allowsBlockedWrites, Optional<Boolean> removes) {}
