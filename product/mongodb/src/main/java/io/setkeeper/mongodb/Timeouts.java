package io.setkeeper.mongodb;

import java.time.Duration;

/**
 * The time-outs for a mongod.
 *
 * @param open for opening a connection, including the driver's first command
 * @param answer for each answer, and for getting a connection if there is none
 */
public record Timeouts(Duration open, Duration answer) {
  /** For a mongod in the same cluster. */
  public static final Timeouts NEAR = new Timeouts(Duration.ofSeconds(1), Duration.ofSeconds(2));

  /**
   * For a command on the machine of the sandbox, which may be busy. With shorter time-outs, a slow
   * mongod would be reported as unknown.
   */
  public static final Timeouts HERE = new Timeouts(Duration.ofSeconds(5), Duration.ofSeconds(5));

  /** For a port that the API server forwards, over a slow network or from a busy node. */
  public static final Timeouts FAR = new Timeouts(Duration.ofSeconds(10), Duration.ofSeconds(5));
}
