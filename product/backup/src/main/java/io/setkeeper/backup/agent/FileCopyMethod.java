package io.setkeeper.backup.agent;

import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.backup.disk.FileMirror;
import io.setkeeper.backup.disk.MirrorProgress;
import io.setkeeper.backup.task.Interruption;
import io.setkeeper.mongodb.CheckpointHold;
import io.setkeeper.repository.history.BaseBackup;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The base backup that copies the member's files into the work directory. It works on every kind of
 * volume.
 *
 * @param data the directory of the member's files
 * @param directory a directory for the copied files
 */
record FileCopyMethod(Path data, RestoreVerifier verifier, Path directory)
    implements BaseBackupMethod {
  private static final Logger LOG = LoggerFactory.getLogger(FileCopyMethod.class);
  private static final String CHANGED = "Copying the files that have changed";
  private static final int SHORT_LOCKS = 2;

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
      attempt.catalog().hasStep("Validating the base backup");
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
    for (int i = 0; i < SHORT_LOCKS && attempt.role().pausesWrites(); i++) {
      Optional<BaseBackupAttempt.Moment> moment = withShortLock(attempt, mirror, files);
      Interruption.check();
      if (moment.isPresent()) {
        return moment.get();
      }
      LOG.warn(
          "Copying again, because mongod wrote a checkpoint, deleted a table, or has little space");
    }
    return attempt.whileLocked(it ->
        mirror.copyChangedFiles(
            new MirrorProgress(CHANGED, attempt.catalog()::hasStep, files, it)));
  }

  /** Copies the tables after the lock. Empty if the lock's checkpoint has not lasted. */
  private Optional<BaseBackupAttempt.Moment> withShortLock(
      BaseBackupAttempt attempt, FileMirror mirror, Path files) throws InterruptedException {
    Function<BooleanSupplier, MirrorProgress> progress =
        it -> new MirrorProgress(CHANGED, attempt.catalog()::hasStep, files, it);
    long reserve = CheckpointHold.reserve(data.toFile().getTotalSpace());
    BooleanSupplier mayHold =
        () -> !Thread.currentThread().isInterrupted() && data.toFile().getUsableSpace() > reserve;
    return attempt.withoutCheckpoints(() -> {
      var moment = attempt.whileLocked(it -> mirror.copyMetadata(progress.apply(it)));
      if (!mirror.copyTables(progress.apply(mayHold))) {
        return Optional.empty();
      }
      Set<String> missing = mirror.missingTables().keySet();
      boolean isComplete = attempt.isSinceMongoDb7() ? mirror.leaveOut(missing) : missing.isEmpty();
      return isComplete ? Optional.of(moment) : Optional.empty();
    });
  }
}
