package io.setkeeper.backup.seed;

import io.setkeeper.backup.mongod.InitialSyncNeeded;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;

/**
 * Ends the seeding if the set stays without a primary. With {@code OrderedReady}, Kubernetes
 * recreates no later pod until this one is ready, and the election may need that pod.
 */
final class PrimaryCheck implements Runnable {
  private static final Duration INTERVAL = Duration.ofSeconds(15);

  private final BooleanSupplier hasPrimary;
  private final InstantSource clock;
  private Instant next = Instant.MIN;
  private int misses;

  PrimaryCheck(BooleanSupplier hasPrimary, InstantSource clock) {
    this.hasPrimary = hasPrimary;
    this.clock = clock;
  }

  @Override
  public void run() {
    if (clock.instant().isBefore(next)) {
      return;
    }
    misses = hasPrimary.getAsBoolean() ? 0 : misses + 1;
    next = clock.instant().plus(INTERVAL);
    if (misses > RunningSet.PATIENCE.dividedBy(INTERVAL)) {
      throw new InitialSyncNeeded("the set has no primary");
    }
  }
}
