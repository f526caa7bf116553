package io.setkeeper.repository.history;

import java.time.Duration;

/**
 * The speed of one member's restore, as restore tests have measured it. Pure.
 *
 * @param bytesPerSecond for downloading and validating a base backup; 0 if it was never measured
 * @param workPerSecond for downloading and applying {@link ReplayWork}; 0 if it was never measured
 */
public record RestoreRates(long bytesPerSecond, long workPerSecond) {
  public static final RestoreRates UNMEASURED = new RestoreRates(0, 0);

  /** Download and validation are measured together. This many downloads take as long. */
  public static final int DOWNLOADS = 3;

  /** About the rates of two slow cores. */
  private static final RestoreRates ASSUMED = new RestoreRates(50L << 20, 12_000);

  /** A sample that is worth fewer seconds would mostly measure the start of restic and mongod. */
  private static final long SMALLEST_SAMPLE = 5;

  /**
   * A restore test replays with the smallest cache. A restore is as fast if that was enough, and
   * was 2.15 times as fast for scattered updates (measured). This is within 1.5 of both.
   */
  private static final double LARGER_CACHE = 1.45;

  /** These rates after a restore test has downloaded and validated a base backup. */
  public RestoreRates withData(long bytes, Duration took) {
    return bytes < SMALLEST_SAMPLE * ASSUMED.bytesPerSecond
        ? this
        : new RestoreRates(rate(bytes, took), workPerSecond);
  }

  /** These rates after a restore test's replay. A quiet day keeps the rate of a busier one. */
  public RestoreRates withReplay(long work, Duration took) {
    return work < SMALLEST_SAMPLE * ASSUMED.workPerSecond
        ? this
        : new RestoreRates(bytesPerSecond, rate(Math.round(work * LARGER_CACHE), took));
  }

  private static long rate(long amount, Duration took) {
    return Math.max(1, amount * 1000 / Math.max(1, took.toMillis()));
  }

  /** The time to download and validate the base backup of a plan. */
  public Duration data(RecoveryPlan plan) {
    return Duration.ofSeconds(
        plan.copy().bytes() / (bytesPerSecond > 0 ? bytesPerSecond : ASSUMED.bytesPerSecond));
  }

  /** The time to download and apply the oplog of a plan. */
  public Duration replay(RecoveryPlan plan) {
    return Duration.ofSeconds(
        plan.work() / (workPerSecond > 0 ? workPerSecond : ASSUMED.workPerSecond));
  }

  /** Whether the rate of the plan's longer phase was measured. */
  boolean areMeasuredFor(RecoveryPlan plan) {
    return (replay(plan).compareTo(data(plan)) > 0 ? workPerSecond : bytesPerSecond) > 0;
  }
}
