package io.setkeeper.backup.restore;

import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.repository.restic.Listener;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.restic.RepositoryVariables;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The repository that a restore reads, with its backups. It is the second one if only that has the
 * target time. Both have the same data for it.
 *
 * <p>For the latest time, the target is the end of the archive as the CLI knew it. So an outage of
 * the first repository never leads to an earlier state than the user was told.
 */
record RestoreRepository(Repository repository, Backups backups) {
  static RestoreRepository open(BackupSettings settings, Path work, Consumer<String> out)
      throws InterruptedException {
    RestoreRepository first;
    try {
      first = list(settings, work, out);
    } catch (BackupFailure e) {
      return second(settings, work, out, "the first has failed: " + e.getMessage())
          .orElseThrow(() -> e);
    }
    return LatestTime.isWanted(settings, first.backups.windows()) || first.has(settings.restoreTo())
        ? first
        : second(settings, work, out, "the first lacks the target time").orElse(first);
  }

  private static Optional<RestoreRepository> second(
      BackupSettings settings, Path work, Consumer<String> out, String why)
      throws InterruptedException {
    Optional<RepositoryVariables> variables =
        new RepositoryVariables(settings.environment()).second();
    if (variables.isEmpty()) {
      return Optional.empty();
    }
    try {
      RestoreRepository second = list(new BackupSettings(variables.get().all()), work, out);
      if (second.has(settings.restoreTo())) {
        out.accept("Reading the second repository, because " + why);
        return Optional.of(second);
      }
      out.accept(
          "The second repository lacks the target time. "
              + new ReportText(Instant.now(), ZoneId.systemDefault())
                  .instead(second.backups.windows()));
    } catch (BackupFailure e) {
      out.accept("The second repository has failed: " + e.getMessage());
    }
    return Optional.empty();
  }

  private static RestoreRepository list(BackupSettings settings, Path work, Consumer<String> out)
      throws InterruptedException {
    Repository repository =
        new Repository(settings.environment(), settings.of(), work.resolve("restic"))
            .telling(
                new Listener(out, cause -> out.accept("Waiting for the repository: " + cause)));
    return new RestoreRepository(repository, repository.list());
  }

  private boolean has(Limit target) {
    return !backups.plans(target).isEmpty();
  }
}
