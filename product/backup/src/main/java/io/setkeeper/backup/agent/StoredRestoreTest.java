package io.setkeeper.backup.agent;

import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.backup.restore.FetchedBackup;
import io.setkeeper.backup.restore.SpaceWatch;
import io.setkeeper.backup.task.AbortedException;
import io.setkeeper.backup.task.Interruption;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.RecoveryPlan;
import io.setkeeper.repository.history.Verification;
import io.setkeeper.repository.restic.Repository;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The restore test of a base backup that is only in a repository. The result is saved there.
 *
 * @param program the mongod
 * @param volume the size of a member's volume in bytes
 * @param kept a directory that keeps the tested base backup for the next test, if there is room
 */
public record StoredRestoreTest(
    Path program, Repository repository, Path directory, long volume, Optional<Path> kept) {
  private static final String WHAT = "the restore test";

  /** A test that keeps nothing, and does not know the members' volumes. */
  public StoredRestoreTest(Path program, Repository repository, Path directory) {
    this(program, repository, directory, Long.MAX_VALUE, Optional.empty());
  }

  /**
   * A base backup that can't be fetched or opened fails the test, and stays.
   *
   * @throws BackupFailure if the result can't be saved
   */
  public void run(Backups backups, BaseBackup copy) throws InterruptedException {
    Instant begun = Instant.now();
    BackupCatalog catalog = new BackupCatalog(_ -> {});
    catalog.begin(backups, Optional.of(copy.set()));
    try {
      Path files = DataFiles.empty(directory).resolve("copy");
      RestoreVerifier.Fetch earlier = fetch(backups, copy, files);
      new RestoreVerifier(
              program, repository, catalog, directory.resolve("proof"), () -> volume, earlier)
          .verify(copy, files);
    } catch (BackupFailure | AbortedException | UnusableBackupException e) {
      Interruption.check();
      Instant ended = Instant.now();
      String fault = "the base backup of %s: %s".formatted(copy.at().words(), FailureReason.of(e));
      RestoreTestResult result =
          new RestoreTestResult(ended, Duration.between(begun, ended), fault);
      var _ =
          repository.save(
              new Verification("", copy.set(), result, backups.rates(), copy.at().seconds()));
    } finally {
      var _ = DataFiles.empty(directory);
    }
    if (catalog.backups().restoreTests().stream().anyMatch(it -> it.id().isEmpty())) {
      throw new BackupFailure("the result of the restore test can't be saved");
    }
  }

  /** Downloads the new base backup, and returns the way to the earlier one. */
  private RestoreVerifier.Fetch fetch(Backups backups, BaseBackup copy, Path files)
      throws InterruptedException {
    Optional<RecoveryPlan> plan = backups.restoreTestOf(copy);
    if (kept.isEmpty() || plan.isEmpty()) {
      var _ = download(copy, files);
      return RestoreVerifier.Fetch.DOWNLOAD;
    }
    BaseBackup before = plan.get().copy();
    long needed =
        Math.max(copy.bytes(), before.bytes())
            + new FetchedBackup(repository, plan.get(), directory).oplogBytes()
            + FetchedBackup.JOURNAL;
    KeptBaseBackups store = new KeptBaseBackups(kept.get(), DiskSpace.ofProcess()::room);
    boolean keeps = store.prepare(before, needed);
    Duration took = download(copy, files);
    if (keeps) {
      store.keep(copy, files);
    }
    return (parts, to) ->
        store.take(before, to) ? took : RestoreVerifier.Fetch.DOWNLOAD.into(parts, to);
  }

  private Duration download(BaseBackup copy, Path files) throws InterruptedException {
    Instant begun = Instant.now();
    DiskSpace.ofProcess().check(directory, copy.bytes() + FetchedBackup.JOURNAL, WHAT);
    SpaceWatch.of(WHAT, directory).during(() -> repository.restore(copy.id(), files));
    return Duration.between(begun, Instant.now());
  }
}
