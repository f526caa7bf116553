package io.setkeeper.cli.change;

import io.setkeeper.cli.backup.BackupNowCommand;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.operations.backup.BackupProcedure;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.system.Poll;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The offer of {@code upgrade} to make a backup first. */
final class BackupFirstOption {
  /** A script may have a terminal, too. It continues after this time. */
  private static final Duration ANSWER = Duration.ofSeconds(20);

  private static final Duration POLL = Duration.ofMillis(50);

  @Mixin private Streams streams = new Streams();

  @Option(
      names = "--backup-first",
      description =
          "Takes a base backup and runs a restore test first, as \"backup now\" does. If that"
              + " fails, nothing is upgraded. By default, the command asks if it runs in a"
              + " terminal and the set has backups.")
  private boolean wanted;

  @Option(names = "--no-backup-first", description = "Does not offer a backup before the upgrade.")
  private boolean declined;

  /** Refuses options that contradict each other. */
  void check() {
    if (wanted && declined) {
      throw new CommandException(
          "--backup-first can't be combined with --no-backup-first", "Use only one of them");
    }
  }

  /**
   * Makes the backup if the user wants it. A dry run only says so.
   *
   * @param offers whether a user who has not chosen is asked
   */
  void before(MongoDeployment opened, boolean isDryRun, boolean offers)
      throws InterruptedException {
    if (wanted && isDryRun) {
      boolean isUntested =
          BackupProcedure.backups(opened.kube(), opened.users())
              .filter(BackupReport::isRestoreTestDisabled)
              .isPresent();
      streams.println("First: take a base backup" + (isUntested ? "" : ", and run a restore test"));
    } else if (wanted || (offers && !declined && isAccepted(opened, isDryRun))) {
      var _ = BackupNowCommand.run(opened, BackupNowCommand.TIMEOUT, streams);
    }
  }

  private boolean isAccepted(MongoDeployment opened, boolean isDryRun) throws InterruptedException {
    Optional<BackupReport> backups = BackupProcedure.backups(opened.kube(), opened.users());
    if (backups.isEmpty()) {
      return false;
    }
    ReportText text = new ReportText(Instant.now(), ZoneId.systemDefault());
    String last =
        backups
            .flatMap(BackupReport::copied)
            .map(time -> "The last base backup is from " + text.words(time))
            .orElse("There is no base backup yet");
    if (isDryRun || !streams.environment().hasTerminal()) {
      streams.println(
          "Note: %s. --backup-first takes a new one before the upgrade".formatted(last));
      return false;
    }
    streams.print(
        "%s. Take a new one first? [Y/n] (no after %d s) ".formatted(last, ANSWER.toSeconds()));
    Optional<String> answer = answer(System.in, ANSWER);
    if (answer.isEmpty()) {
      streams.println("");
    }
    return answer.filter(it -> it.matches("(?i)y|yes|")).isPresent();
  }

  /** The line that a user types in time. Nothing reads the input afterwards. */
  static Optional<String> answer(InputStream in, Duration timeout) throws InterruptedException {
    try {
      Poll poll = Poll.of(POLL, timeout);
      while (in.available() == 0) {
        if (!poll.pause()) {
          return Optional.empty();
        }
      }
      return Optional.of(new String(in.readNBytes(in.available()), StandardCharsets.UTF_8).strip());
    } catch (IOException noInput) {
      return Optional.empty();
    }
  }
}
