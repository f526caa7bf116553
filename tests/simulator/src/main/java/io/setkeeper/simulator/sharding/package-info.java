/**
 * A sharded cluster whose coordinators apply the production rules. Start with {@code ShardingRun}.
 */
@NullMarked
package io.setkeeper.simulator.sharding;

import org.jspecify.annotations.NullMarked;
