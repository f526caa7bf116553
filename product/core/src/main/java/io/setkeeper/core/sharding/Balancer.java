package io.setkeeper.core.sharding;

import java.util.Optional;

/**
 * The state of a cluster's balancer.
 *
 * @param inRound whether it is working. A round continues after the balancer was turned off.
 * @param window the time of day to which it is limited, such as {@code 23:00 to 6:00}
 */
public record Balancer(boolean on, boolean inRound, Optional<String> window) {}
