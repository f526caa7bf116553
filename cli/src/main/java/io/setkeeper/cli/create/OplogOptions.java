package io.setkeeper.cli.create;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.model.OplogAnnotations;
import io.setkeeper.remote.CommandException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options for the oplog's size and retention. */
final class OplogOptions {
  @Option(
      names = "--oplog-size",
      paramLabel = "SIZE",
      description = "The size of each member's oplog, such as 50Gi.")
  private Optional<String> size = Optional.empty();

  @Option(
      names = "--oplog-retention",
      paramLabel = "DURATION",
      description = "Keeps oplog entries at least this long, such as 72h.")
  private Optional<String> retention = Optional.empty();

  OplogAnnotations annotations() {
    Map<String, String> values = new HashMap<>();
    size.ifPresent(it -> put(values, "--oplog-size", Annotations.OPLOG_SIZE, it));
    retention.ifPresent(it -> put(values, "--oplog-retention", Annotations.OPLOG_RETENTION, it));
    return new OplogAnnotations(values);
  }

  private static void put(Map<String, String> values, String option, String key, String value) {
    Optional<String> error = OplogAnnotations.error(key, value);
    if (error.isPresent()) {
      throw new CommandException(
          "%s: '%s' %s".formatted(option, value, error.get()),
          "Correct the value, or omit the option");
    }
    values.put(key, value);
  }
}
