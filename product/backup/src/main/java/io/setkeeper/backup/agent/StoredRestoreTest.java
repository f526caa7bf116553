package io.setkeeper.backup.agent;

import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.backup.restore.FetchedBackup;
import io.setkeeper.backup.restore.SpaceWatch;
import io.setkeeper.backup.task.AbortedException;
import io.setkeeper.backup.task.FailureReason;
import io.setkeeper.backup.task.Interruption;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.restic.Repository;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The restore test of a base backup that is only in a repository. The result is saved there.
 *
 * @param program the mongod
 */
public record StoredRestoreTest(Path program, Repository repository, Path directory) {
  private static final String WHAT = "the restore test";

  /** A base backup that can't be fetched or opened fails the test, and stays. */
  public void run(Backups backups, BaseBackup copy) throws InterruptedException {
    Instant begun = Instant.now();
    BackupCatalog catalog = new BackupCatalog(_ -> {});
    catalog.begin(backups, Optional.of(copy.set()));
    try {
      Path files = DataFiles.empty(directory).resolve("copy");
      DiskSpace.ofProcess().check(directory, copy.bytes() + FetchedBackup.JOURNAL, WHAT);
      SpaceWatch.of(WHAT, directory).during(() -> repository.restore(copy.id(), files));
      // The size of the members' volumes is not known here.
      new RestoreVerifier(
              program, repository, catalog, directory.resolve("proof"), () -> Long.MAX_VALUE)
          .verify(copy, files);
    } catch (BackupFailure | AbortedException | UnusableBackupException e) {
      Interruption.check();
      Instant ended = Instant.now();
      String fault = "the base backup of %s: %s".formatted(copy.at().words(), FailureReason.of(e));
      var _ =
          repository.save(
              copy.set(),
              new RestoreTestResult(ended, Duration.between(begun, ended), fault),
              backups.rates());
    } finally {
      var _ = DataFiles.empty(directory);
    }
  }
}
