package io.setkeeper.backup.restore;

import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.RestoreFailure;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.repository.restic.Listener;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.restic.RepositoryListings;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The repository that a restore reads, with its backups. It is the second one if only that has the
 * target time, or if the first is damaged. Both have the same data for it.
 *
 * <p>For the latest time, the target is the end of the archive as the CLI knew it. So an outage of
 * the first repository never leads to an earlier state than the user was told.
 *
 * @param backups those that may be restored
 * @param all also those of other replica sets
 */
record RestoreRepository(Repository repository, Backups backups, Backups all) {
  private static final String SECOND_FAILED = "The second repository has failed: ";

  static RestoreRepository open(BackupSettings settings, Path work, Consumer<String> out)
      throws InterruptedException {
    Repository repository =
        new Repository(settings.environment(), settings.of(), work.resolve("restic"))
            .telling(
                new Listener(out, cause -> out.accept("Waiting for the repository: " + cause)));
    Limit target = settings.restoreTo();
    RepositoryListings listed =
        RepositoryListings.of(
            repository,
            it ->
                LatestTime.isWanted(settings, it.clearWindows())
                    || !it.plans(target).isEmpty()
                    || isUnclear(it, target),
            why -> out.accept(SECOND_FAILED + why));
    RestoreRepository first = new RestoreRepository(repository, listed.first(), listed.first());
    if (listed.second().isEmpty()) {
      return first;
    }
    Backups second = listed.second().get();
    if (listed.failure().isEmpty()) {
      return first.replacement(second, target, "lacks the target time", out).orElse(first);
    }
    BackupFailure failure = listed.failure().get();
    return first
        .replacement(second, target, "has failed: " + failure.getMessage(), out)
        .orElseThrow(() -> failure);
  }

  /**
   * The repository to read instead of this one; empty if there is none with the target time.
   *
   * @param problem what is wrong with this one
   * @throws BackupFailure if the user's best choice is the end of the second repository
   */
  Optional<RestoreRepository> second(Limit target, String problem, Consumer<String> out)
      throws InterruptedException {
    return RepositoryListings.listSecond(repository, why -> out.accept(SECOND_FAILED + why))
        .flatMap(all -> replacement(all, target, problem, out));
  }

  private Optional<RestoreRepository> replacement(
      Backups all, Limit target, String problem, Consumer<String> out) {
    // Another replica set can have other data for the same time.
    RestoreRepository second =
        new RestoreRepository(
            repository.second().orElseThrow(),
            has(target) ? all.only(backups.plans(target).getFirst().copy().set()) : all,
            all);
    if (second.has(target)) {
      out.accept("Reading the second repository, because the first " + problem);
      return Optional.of(second);
    }
    if (second.end() < target.second() && second.end() > (has(target) ? 0 : end())) {
      String cause =
          "the second repository ends before the target time, and the first "
              + problem
              + (has(target)
                  ? ". The first can still restore a time before the damaged snapshot"
                  : "");
      String time = Instant.ofEpochSecond(second.end()).toString();
      throw RestoreFailure.Code.SECOND_BEHIND.failure(
          "%s. To restore without the later writes, specify: --to %s".formatted(cause, time),
          cause,
          time);
    }
    out.accept(
        "The second repository lacks the target time. "
            + new ReportText(Instant.now(), ZoneId.systemDefault())
                .instead(second.backups.clearWindows()));
    return Optional.empty();
  }

  /** The second repository may lack one of the replica sets, and so must not settle the doubt. */
  private static boolean isUnclear(Backups all, Limit target) {
    return target.set().isEmpty()
        && all.unclear().stream().anyMatch(it -> it.seconds().has(target.second()));
  }

  private long end() {
    return backups.clearWindows().stream().mapToLong(Window::to).max().orElse(0);
  }

  private boolean has(Limit target) {
    return !backups.plans(target).isEmpty();
  }
}
