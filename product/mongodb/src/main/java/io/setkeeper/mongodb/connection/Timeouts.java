package io.setkeeper.mongodb.connection;

import io.setkeeper.core.state.FailoverSettings;
import java.time.Duration;
import java.util.Optional;

/**
 * The time-outs for a mongod.
 *
 * @param open for opening a connection, including the driver's first command
 * @param answer for each answer, and for getting a connection if there is none
 * @param polling the time between the driver's heartbeats; empty if mongod pushes its changes,
 *     which takes a third connection
 */
public record Timeouts(Duration open, Duration answer, Optional<Duration> polling) {
  /**
   * The driver's read timeout. It outlasts a reconfig with MongoDB's default settings. A command
   * with a longer {@code maxTimeMS} gets that time instead.
   */
  static final Duration READ = FailoverSettings.MONGODB.reconfigTimeout().plusSeconds(2);

  /** For a mongod in the same cluster. */
  public static final Timeouts NEAR = new Timeouts(Duration.ofSeconds(1), Duration.ofSeconds(2));

  /**
   * For a command on the machine of the sandbox, which may be busy. With shorter time-outs, a slow
   * mongod would be reported as unknown.
   */
  public static final Timeouts HERE = new Timeouts(Duration.ofSeconds(5), Duration.ofSeconds(5));

  /** For a port that the API server forwards, over a slow network or from a busy node. */
  public static final Timeouts FAR = new Timeouts(Duration.ofSeconds(10), Duration.ofSeconds(5));

  /** Time-outs for a mongod that pushes its changes. */
  public Timeouts(Duration open, Duration answer) {
    this(open, answer, Optional.empty());
  }

  /** The same time-outs for a mongod that the driver polls. */
  public Timeouts polledEvery(Duration interval) {
    return new Timeouts(open, answer, Optional.of(interval));
  }
}
