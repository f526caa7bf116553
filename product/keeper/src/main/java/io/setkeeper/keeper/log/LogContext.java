package io.setkeeper.keeper.log;

import io.setkeeper.core.state.ConfigVersion;
import java.util.Optional;

/**
 * The context that every log line of a sidecar carries.
 *
 * @param set the replica set's name; empty until it is known
 * @param pod the sidecar's pod
 * @param config the version of the latest config that the sidecar read; empty until there is one
 */
public record LogContext(
    Optional<String> set, Optional<String> pod, Optional<ConfigVersion> config) {
  /** Sets the sidecar's pod. */
  public static void of(String pod) {
    LogOutput.current().change(it -> new LogContext(it.set, Optional.of(pod), it.config));
  }

  /** Sets the replica set's name. */
  public static void keeping(String set) {
    LogOutput.current().change(it -> new LogContext(Optional.of(set), it.pod, it.config));
  }

  /** Sets the version of the latest config. */
  public static void seen(ConfigVersion config) {
    LogOutput.current().change(it -> new LogContext(it.set, it.pod, Optional.of(config)));
  }
}
