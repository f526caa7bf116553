package io.setkeeper.keeper.log;

import io.setkeeper.core.state.ConfigVersion;
import java.util.Optional;

/**
 * The context that every log line carries. There is only one, because each sidecar is a process of
 * its own.
 *
 * @param set the replica set's name; empty until it is known
 * @param pod the sidecar's pod
 * @param config the version of the latest config that the sidecar read; empty until there is one
 */
public record LogContext(
    Optional<String> set, Optional<String> pod, Optional<ConfigVersion> config) {
  private static volatile LogContext current =
      new LogContext(Optional.empty(), Optional.empty(), Optional.empty());

  static LogContext current() {
    return current;
  }

  /** Sets the sidecar's pod. */
  public static void of(String pod) {
    current = new LogContext(current.set, Optional.of(pod), current.config);
  }

  /** Sets the replica set's name. */
  public static void keeping(String set) {
    current = new LogContext(Optional.of(set), current.pod, current.config);
  }

  /** Sets the version of the latest config. */
  public static void seen(ConfigVersion config) {
    if (!current.config.equals(Optional.of(config))) {
      current = new LogContext(current.set, current.pod, Optional.of(config));
    }
  }
}
