package io.setkeeper.simulator.mongod;

/**
 * The durations in a simulated cluster, in milliseconds. Those of heartbeats and elections are in
 * the config.
 *
 * @param startup from the start of a process to its first answer
 * @param recovery from the first answer of a process with a config to SECONDARY
 * @param quickestInitialSync the shortest duration of an initial sync
 * @param slowestInitialSync the longest duration of an initial sync
 * @param quiesce {@code shutdownTimeoutMillisForSignaledShutdown}
 */
public record Timing(
    long startup, long recovery, long quickestInitialSync, long slowestInitialSync, long quiesce) {
  /** MongoDB's defaults, on an idle machine with little data. */
  public static final Timing DEFAULT = new Timing(600, 300, 900, 1_500, 15_000);
}
