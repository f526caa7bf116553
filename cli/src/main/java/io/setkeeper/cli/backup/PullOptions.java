package io.setkeeper.cli.backup;

import io.setkeeper.cli.option.BackupKeepOption;
import io.setkeeper.remote.CommandException;
import io.setkeeper.repository.isolated.PullProtocol;
import io.setkeeper.repository.restic.RepositoryVariables;
import io.setkeeper.status.backup.RepositoryAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that {@code backup pull} and its CronJob have in common. */
final class PullOptions {
  @Option(
      names = "--from",
      required = true,
      paramLabel = "REPOSITORY",
      description =
          "The set's repository, such as s3:https://s3.example.org/shop. Read access is enough.")
  private String from = "";

  @Option(
      names = "--to",
      required = true,
      paramLabel = "REPOSITORY",
      description = "The isolated repository. It is created if it does not exist.")
  private String to = "";

  @Option(
      names = "--keep",
      paramLabel = "PERIOD[,daily=N,weekly=N,monthly=N]",
      converter = BackupKeepOption.Checked.class,
      description =
          "The retention policy, counted from the receipt of each backup. The default is "
              + PullProtocol.DEFAULT_KEEP
              + ".")
  private Optional<String> keep = Optional.empty();

  @Option(names = "--no-restore-test", description = "Runs no restore tests, which need a mongod.")
  private boolean withoutRestoreTest;

  RepositoryAddress source() {
    return RepositoryAddress.of(from);
  }

  RepositoryAddress isolated() {
    return RepositoryAddress.of(to);
  }

  boolean hasRetention() {
    return keep.isPresent();
  }

  boolean hasRestoreTest() {
    return !withoutRestoreTest;
  }

  /** The variables of the backup process. */
  Map<String, String> variables() {
    if (from.isBlank() || to.isBlank() || source().equals(isolated())) {
      throw new CommandException(
          "--from and --to must name two repositories",
          "Specify the set's repository with --from, and an empty bucket or directory with --to");
    }
    Map<String, String> variables = new LinkedHashMap<>();
    variables.put(RepositoryVariables.ADDRESS, source().text());
    variables.put(PullProtocol.ISOLATED + RepositoryVariables.ADDRESS, isolated().text());
    variables.put(PullProtocol.KEEP, keep.orElse(PullProtocol.DEFAULT_KEEP));
    variables.put(PullProtocol.RESTORE_TEST, String.valueOf(hasRestoreTest()));
    return variables;
  }
}
