package io.setkeeper.cli.backup;

import io.setkeeper.cli.operation.OperationRunner;
import io.setkeeper.cli.option.SetOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.Procedure;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.restore.CredentialCommands;
import io.setkeeper.restore.common.LeakedCredentials;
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
        to.orElseThrow(() ->
            new CommandException(
                "Missing required option: '--to=TIME'", "See: setkeeper restore --help"));
    return permanent.addTo(options.request(time, false, replicas));
  }

  /** Prints the commands that replace a running deployment's credentials. */
  void printReplacement(MongoDeployment at, LeakedCredentials leaked, boolean hasSpareVolumes) {
    if (!options.isDryRun()) {
      CredentialCommands.read(at, it -> at.open(it).access(), leaked, hasSpareVolumes)
          .lines()
          .forEach(streams::println);
    }
  }

  /** Runs the procedure of a mode, or prints its plan. */
  void perform(Procedure<?> procedure, Wording wording, Duration pollInterval, Duration limit)
      throws InterruptedException {
    try (Operation operation = new Operation(() -> procedure)) {
      OperationRunner runner = new OperationRunner(wording, pollInterval, limit, streams::println);
      runner.restore(operation, options.isDryRun());
    }
  }
}
