package io.setkeeper.backup.agent;

import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.backup.disk.FileMirror;
import io.setkeeper.backup.disk.MirrorProgress;
import io.setkeeper.backup.task.Interruption;
import io.setkeeper.repository.history.BaseBackup;
import java.nio.file.Path;

/**
 * The base backup that copies the member's files into the work directory. It works on every kind of
 * volume.
 *
 * @param data the directory of the member's files
 * @param directory a directory for the copied files
 */
record FileCopyMethod(Path data, RestoreVerifier verifier, Path directory)
    implements BaseBackupMethod {
  @Override
  public boolean copy(BaseBackupAttempt attempt) throws InterruptedException {
    try {
      Path files = DataFiles.empty(directory);
      BaseBackupAttempt.Moment moment = mirror(attempt, files);
      boolean isTested = attempt.settings().hasRestoreTest();
      if (isTested) {
        attempt.catalog().hasStep("Removing the archived oplog from the base backup");
        new BaseBackupTrim(verifier.program(), files).trim();
      }
      attempt.catalog().hasStep("Uploading the base backup to the repository");
      BaseBackup copy =
          attempt.reporting().save(files, attempt.set(), moment.at(), moment.features());
      attempt.saved(copy);
      if (!isTested) {
        return true;
      }
      attempt.catalog().hasStep("Running the restore test");
      try {
        verifier.verify(copy, files);
      } catch (UnusableBackupException e) {
        throw attempt.discard(copy, e);
      }
      return true;
    } finally {
      var _ = DataFiles.empty(directory);
    }
  }

  private BaseBackupAttempt.Moment mirror(BaseBackupAttempt attempt, Path files)
      throws InterruptedException {
    FileMirror mirror = new FileMirror(data, files);
    BaseBackupTrim.checkSpace(DiskSpace.ofProcess(), files, mirror.missingBytes());
    var _ = attempt.begin();
    var _ =
        mirror.copyQuietFiles(
            new MirrorProgress(
                "Copying the files that don't change",
                attempt.catalog()::hasStep,
                files,
                () -> !Thread.currentThread().isInterrupted()));
    Interruption.check();
    attempt.checkpoint();
    BaseBackupTrim.checkSpace(DiskSpace.ofProcess(), files, mirror.missingBytes());
    return attempt.whileLocked(
        shouldContinue ->
            mirror.copyChangedFiles(
                new MirrorProgress(
                    "Copying the files that have changed",
                    attempt.catalog()::hasStep,
                    files,
                    shouldContinue)));
  }
}
