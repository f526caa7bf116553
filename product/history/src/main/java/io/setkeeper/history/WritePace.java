package io.setkeeper.history;

import io.setkeeper.core.state.ExponentialBackoff;
import java.time.Duration;
import java.time.Instant;

/**
 * The wait before a sidecar writes its journal. Changes that come together become one write, and a
 * set that changes all the time gets one every 15 seconds.
 *
 * @param paidUntil each attempt moves this time on, as in a token bucket
 * @param failures the attempts that have failed in a row
 */
public record WritePace(Instant paidUntil, int failures) {
  /** Before the first attempt. */
  public static final WritePace START = new WritePace(Instant.EPOCH, 0);

  /** After so many failures, a permission is missing, or the API server is unavailable for long. */
  private static final int LASTING = 20;

  private static final ExponentialBackoff RETRY =
      new ExponentialBackoff(Duration.ofMillis(500), Duration.ofSeconds(32));
  private static final Duration COST = Duration.ofSeconds(15);
  private static final Duration BURST = COST.multipliedBy(30);

  /**
   * The wait after news. The sidecars wait for different times, so that their writes seldom meet.
   */
  public Duration delay(HistoryObservation sighting, Instant now) {
    Duration spread =
        Duration.ofMillis(Math.floorMod(sighting.self().pod().hashCode() * 617L, 2000));
    Duration usual;
    if (failures > LASTING) {
      usual = Duration.ofMinutes(5);
    } else if (failures > 0) {
      usual = RETRY.afterFailures(failures).plus(spread);
    } else if (sighting.isEnding() || sighting.duty() == HistoryObservation.Duty.PRIMARY) {
      usual = Duration.ofMillis(500);
    } else {
      usual = Duration.ofSeconds(2).plus(spread);
    }
    Duration debt = Duration.between(now.plus(BURST), paidUntil);
    return debt.compareTo(usual) > 0 ? debt : usual;
  }

  /** The pace after an attempt. */
  public WritePace after(boolean hasSucceeded, Instant now) {
    return new WritePace(
        (paidUntil.isAfter(now) ? paidUntil : now).plus(COST), hasSucceeded ? 0 : failures + 1);
  }
}
