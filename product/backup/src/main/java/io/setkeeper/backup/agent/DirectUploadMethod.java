package io.setkeeper.backup.agent;

import io.setkeeper.backup.agent.BaseBackupAttempt.Moment;
import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.backup.disk.FileMirror;
import io.setkeeper.backup.disk.MirrorProgress;
import io.setkeeper.backup.restore.SpaceWatch;
import io.setkeeper.backup.task.AbortedException;
import io.setkeeper.backup.task.Interruption;
import io.setkeeper.mongodb.CheckpointHold;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.restic.PendingUpload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The base backup without a local copy of the data. The metadata is copied under a short lock, and
 * restic reads the tables from the member's volume while checkpoints are suspended. {@link
 * FileMirror#copyTables} says why they still have the data of the lock.
 *
 * <p>If checkpoints can't stay suspended, it leaves the backup to the {@link FileCopyMethod}. If
 * the work directory has no room for that, the member stays locked during the upload.
 *
 * @param data the directory of the member's files
 * @param free the free bytes of its volume
 * @param directory a directory for the metadata
 * @param space the space in that directory
 */
record DirectUploadMethod(Path data, LongSupplier free, Path directory, DiskSpace space)
    implements BaseBackupMethod {
  static final String UPLOADING = "Uploading the tables from the member's volume";

  private static final Logger LOG = LoggerFactory.getLogger(DirectUploadMethod.class);
  private static final int SHORT_LOCKS = 2;
  private static final String COPY = "a copy in the work directory, because ";
  private static final String NEARLY_FULL = "the member's volume is nearly full";

  /** The valid files of a lock, of which the tables are in the repository. */
  private record Uploaded(Moment moment, PendingUpload tables) {}

  DirectUploadMethod(Path data, Path directory) {
    this(data, data.toFile()::getUsableSpace, directory, DiskSpace.ofProcess());
  }

  @Override
  public boolean copy(BaseBackupAttempt attempt) throws InterruptedException {
    try {
      FileMirror mirror = new FileMirror(data, DataFiles.empty(files()));
      Optional<Uploaded> uploaded = upload(attempt, mirror);
      if (uploaded.isPresent()) {
        save(attempt, uploaded.get());
      }
      return uploaded.isPresent();
    } catch (AbortedException e) {
      throw new BackupFailure(String.valueOf(e.getMessage()), e);
    } finally {
      var _ = DataFiles.empty(directory);
    }
  }

  /** Empty if the files are to be copied instead. */
  private Optional<Uploaded> upload(BaseBackupAttempt attempt, FileMirror mirror)
      throws InterruptedException {
    if (!PendingUpload.canBeCompletedIn(files())) {
      explain(attempt, COPY + "the file system of the work directory rounds the times of files");
      return Optional.empty();
    }
    try {
      return Optional.of(withShortLocks(attempt, mirror));
    } catch (AbortedException e) {
      Interruption.check();
      if (BaseBackupTrim.hasRoom(space, files(), mirror.missingBytes())) {
        explain(attempt, COPY + e.getMessage());
        return Optional.empty();
      }
      explain(
          attempt,
          "a lock during the whole upload, because %s, and the work directory has no room for a copy"
              .formatted(e.getMessage()));
      return Optional.of(withLongLock(attempt, mirror));
    }
  }

  private static void explain(BaseBackupAttempt attempt, String fallback) {
    LOG.warn("The base backup falls back to {}", fallback);
    attempt.catalog().hasProgress(it -> it.withFallback(fallback));
  }

  /** A second upload is faster, because the repository has most of the data by then. */
  private Uploaded withShortLocks(BaseBackupAttempt attempt, FileMirror mirror)
      throws InterruptedException {
    if (!attempt.isSinceMongoDb7()) {
      throw new AbortedException("MongoDB before 7.0 may not suspend its checkpoints");
    }
    for (int locks = 1; ; locks++) {
      if (free.getAsLong() < 2 * reserve()) {
        throw new AbortedException(NEARLY_FULL);
      }
      try {
        return withShortLock(attempt, mirror);
      } catch (AbortedException e) {
        Interruption.check();
        if (locks == SHORT_LOCKS) {
          throw e;
        }
        LOG.warn("Locking the member again, because {}", e.getMessage());
      }
    }
  }

  private Uploaded withShortLock(BaseBackupAttempt attempt, FileMirror mirror)
      throws InterruptedException {
    prepare(attempt, mirror);
    return attempt.withoutCheckpoints(() -> {
      Moment moment = attempt.whileLocked(it -> copyMetadata(attempt, mirror, it));
      return new Uploaded(moment, uploadTables(attempt, mirror, () -> checkHold(mirror)));
    });
  }

  private void checkHold(FileMirror mirror) {
    if (!mirror.hasSameCheckpoint()) {
      throw new AbortedException(
          "mongod wrote a checkpoint during the upload, as it does after a restart or after %d hours"
              .formatted(CheckpointHold.LONGEST.toHours()));
    }
    if (free.getAsLong() < reserve()) {
      throw new AbortedException(NEARLY_FULL);
    }
  }

  /** While it is locked, mongod keeps the lock's checkpoint, even if it writes another. */
  private Uploaded withLongLock(BaseBackupAttempt attempt, FileMirror mirror)
      throws InterruptedException {
    // The member must not be locked while restic waits for the repository.
    attempt.repository().checkWritable();
    prepare(attempt, mirror);
    List<PendingUpload> tables = new ArrayList<>();
    Moment moment =
        attempt.whileLocked(isLocked -> {
          Runnable checkLock =
              () -> {
                if (!isLocked.getAsBoolean()) {
                  throw new BackupFailure("mongod is no longer locked");
                }
              };
          try {
            return copyMetadata(attempt, mirror, isLocked)
                && tables.add(uploadTables(attempt, mirror, checkLock));
          } catch (AbortedException e) {
            // The end of the lock may be the cause.
            throw new BackupFailure(String.valueOf(e.getMessage()), e);
          }
        });
    return new Uploaded(moment, tables.getFirst());
  }

  /** Leaves little to do for the lock. */
  private void prepare(BaseBackupAttempt attempt, FileMirror mirror) throws InterruptedException {
    var _ = attempt.begin();
    var _ =
        mirror.copyQuietMetadata(
            new MirrorProgress(
                "Copying the metadata that doesn't change",
                attempt.catalog()::hasStep,
                files(),
                () -> !Thread.currentThread().isInterrupted()));
    Interruption.check();
    attempt.checkpoint();
  }

  private boolean copyMetadata(
      BaseBackupAttempt attempt, FileMirror mirror, BooleanSupplier isLocked) {
    return mirror.copyMetadata(
        new MirrorProgress("Copying the metadata", attempt.catalog()::hasStep, files(), isLocked));
  }

  /**
   * @param check runs every second and after the last byte was read, and throws if the tables can
   *     have changed
   * @throws AbortedException if the tables may not have the data of the lock
   */
  private PendingUpload uploadTables(BaseBackupAttempt attempt, FileMirror mirror, Runnable check)
      throws InterruptedException {
    Map<String, Long> sizes = mirror.missingTables();
    attempt.catalog().hasStep(UPLOADING);
    List<PendingUpload> result = new ArrayList<>();
    SpaceWatch.of("the backup", files())
        .during(() -> result.add(PendingUpload.of(attempt.reporting(), data, sizes)), check);
    Set<String> lacking = new TreeSet<>(sizes.keySet());
    lacking.removeAll(result.getFirst().names());
    if (!mirror.leaveOut(lacking)) {
      throw incomplete(lacking);
    }
    return result.getFirst();
  }

  /** No other attempt can help if this process may not read a table. */
  private RuntimeException incomplete(Set<String> tables) {
    for (String name : tables) {
      Path file = data.resolve(name);
      if (Files.exists(file) && !Files.isReadable(file)) {
        return new BackupFailure("the file %s can't be read: permission denied".formatted(file));
      }
    }
    return new AbortedException("restic could not read all of " + tables.iterator().next());
  }

  private void save(BaseBackupAttempt attempt, Uploaded uploaded) throws InterruptedException {
    attempt.catalog().hasStep("Uploading the metadata");
    Moment moment = uploaded.moment();
    Path sparse = directory.resolve(DiskSpace.SPARSE);
    try {
      Files.move(files(), sparse);
    } catch (IOException e) {
      throw new BackupFailure("the directory %s can't be used: %s".formatted(directory, e), e);
    }
    attempt.saved(
        uploaded.tables().complete(sparse, attempt.set(), moment.at(), moment.features()));
  }

  private long reserve() {
    return CheckpointHold.reserve(data.toFile().getTotalSpace());
  }

  private Path files() {
    return directory.resolve("metadata");
  }
}
