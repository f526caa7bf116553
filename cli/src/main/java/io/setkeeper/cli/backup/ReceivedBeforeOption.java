package io.setkeeper.cli.backup;

import io.setkeeper.remote.CommandException;
import io.setkeeper.restore.common.RestoreTime;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option {@code --received-before}. */
final class ReceivedBeforeOption {
  static final String NAME = "--received-before";

  @Option(
      names = NAME,
      paramLabel = "TIME",
      description =
          "With --from an isolated repository: ignores all that it has received at or after this time, whatever date that claims.")
  private Optional<String> time = Optional.empty();

  /**
   * The cutoff.
   *
   * @param from the value of {@code --from}
   * @throws CommandException if it can't be used
   */
  Optional<Instant> with(Optional<String> from) {
    if (time.isPresent() && from.isEmpty()) {
      throw new CommandException(
          NAME + " needs --from", "Specify the isolated repository: --from REPOSITORY");
    }
    return time.map(ReceivedBeforeOption::parse);
  }

  static Instant parse(String text) {
    return RestoreTime.target(text, Instant.now(), ZoneId.systemDefault())
        .second()
        .orElseThrow(() ->
            new CommandException(
                NAME + " can't be 'latest'",
                "Specify a time before the intruder arrived, such as '2026-12-17 14:03:07'"));
  }
}
