package io.setkeeper.kubernetes.exit;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.json.Fields;
import java.util.Optional;

/**
 * The meaning of mongod's exit codes (source: exit_code.h) and of the signals that end it. Most of
 * them say only where to look.
 */
final class ExitCodes {
  /** Signals, each with 128 added. */
  private static final int ILLEGAL_INSTRUCTION = 132;

  private static final int KILLED = 137;

  private static final int BAD_OPTIONS = 2;
  private static final int NEEDS_UPGRADE = 4;
  private static final int NET_ERROR = 48;
  private static final int WATCHDOG = 61;
  private static final int NEEDS_DOWNGRADE = 62;
  private static final int UNCAUGHT = 100;

  private static final String READ_THE_LOG = "Read its log, and correct the cause";

  private ExitCodes() {}

  /** The reason if exit code and Kubernetes' own reason leave no doubt, whatever the log says. */
  static Optional<Diagnostic> certain(MongodTermination end) {
    if (end.cause().equals("OOMKilled")) {
      return Optional.of(
          ExitReason.MEMORY.error(
              "it needs more memory than its limit "
                  + limit(end).map("of "::concat).orElse("allows"),
              KnownErrors.MEMORY));
    }
    return switch (end.exitCode()) {
      case ILLEGAL_INSTRUCTION ->
          Optional.of(
              ExitReason.PROCESSOR.error(
                  "the node's processor lacks an instruction that it uses",
                  "MongoDB 5.0 and later need AVX: run the pod on a node that has it"));
      case KILLED ->
          Optional.of(
              ExitReason.KILLED.error(
                  "it was killed (SIGKILL)",
                  "See the pod's Events for a failed liveness probe, and the node's log for a lack"
                      + " of memory"));
      default -> Optional.empty();
    };
  }

  private static Optional<String> limit(MongodTermination end) {
    return Fields.optional(end.container().tree(), "resources", "limits", "memory");
  }

  /**
   * The reason as far as the exit code shows it, for a log that has no known error.
   *
   * @param error the last error in the log
   */
  static Diagnostic likely(MongodTermination end, Optional<String> error) {
    return switch (end.exitCode()) {
      case BAD_OPTIONS ->
          reason(ExitReason.OPTIONS, "it does not accept its options", error, KnownErrors.OPTIONS);
      case NEEDS_UPGRADE, NEEDS_DOWNGRADE ->
          reason(
              ExitReason.DATA_VERSION,
              "its data was written by a MongoDB version other than that of the image "
                  + end.container().image(),
              error,
              "Run the version that ran before");
      case NET_ERROR ->
          reason(ExitReason.PORT, "it can't listen on its port", error, KnownErrors.PORT);
      case WATCHDOG ->
          reason(
              ExitReason.DISK_FAILURE,
              "its disk does not respond, as its Storage Node Watchdog reports",
              error,
              KnownErrors.DISK);
      case UNCAUGHT ->
          reason(
              ExitReason.OTHER,
              "it could not start (exit code 100)",
              error,
              READ_THE_LOG
                  + ": often another mongod uses the volume, or mongod's user may not write to it");
      default -> reason(ExitReason.UNKNOWN, "exit code " + end.exitCode(), error, READ_THE_LOG);
    };
  }

  private static Diagnostic reason(
      ExitReason kind, String cause, Optional<String> error, String remedy) {
    return kind.error(cause + error.map(": "::concat).orElse(""), remedy);
  }
}
