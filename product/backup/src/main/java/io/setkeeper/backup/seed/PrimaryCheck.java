package io.setkeeper.backup.seed;

import io.setkeeper.backup.mongod.InitialSyncNeeded;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Ends the seeding if the set stays without a primary, or the sidecar keeps refusing it. With
 * {@code OrderedReady}, Kubernetes recreates no later pod until this one is ready, and the election
 * may need that pod.
 */
final class PrimaryCheck implements Runnable {
  private static final Duration INTERVAL = Duration.ofSeconds(15);

  private final Supplier<Optional<String>> obstacle;
  private final InstantSource clock;
  private Instant next = Instant.MIN;
  private int misses;

  PrimaryCheck(Supplier<Optional<String>> obstacle, InstantSource clock) {
    this.obstacle = obstacle;
    this.clock = clock;
  }

  @Override
  public void run() {
    if (clock.instant().isBefore(next)) {
      return;
    }
    Optional<String> why = obstacle.get();
    misses = why.isEmpty() ? 0 : misses + 1;
    next = clock.instant().plus(INTERVAL);
    if (misses > RunningSet.PATIENCE.dividedBy(INTERVAL)) {
      throw new InitialSyncNeeded(why.orElseThrow());
    }
  }
}
