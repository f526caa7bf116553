package io.setkeeper.cli.backup;

import io.setkeeper.cli.option.SetOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.remote.CommandException;
import io.setkeeper.restore.common.RestoreRequest;
import java.time.Duration;
import java.util.Optional;

/**
 * The arguments that all modes of {@code setkeeper restore} share.
 *
 * @param isConfirmed whether {@code --yes} is given
 */
record RestoreArguments(
    Streams streams,
    SetOption set,
    RestoreOptions options,
    PermanentSetOptions permanent,
    Optional<String> to,
    Optional<Integer> replicas,
    Duration timeout,
    boolean isConfirmed) {

  /**
   * The request for the time of {@code --to}.
   *
   * @throws CommandException if that is missing, or if an option can't be used
   */
  RestoreRequest request() {
    String time =
        to.orElseThrow(
            () ->
                new CommandException(
                    "Missing required option: '--to=TIME'", "See: setkeeper restore --help"));
    return permanent.addTo(options.request(time, false, replicas));
  }
}
