package io.setkeeper.backup.restore;

import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.backup.task.AbortedException;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * The guard of the disk's reserve during work that writes much. The sizes that were checked before
 * it are estimates, and others write to the disk, too.
 *
 * @param what the subject of the message, such as "the restore test"
 * @param directories the directories that the work fills
 * @param canOverride whether the user can waive the reserve and the limit
 */
public record SpaceWatch(
    DiskSpace space, String what, List<Path> directories, boolean canOverride) {
  /** What must stay free even without a reserve, because mongod aborts on a full disk. */
  static final long MARGIN = 32L * 1024 * 1024;

  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** Work that ends, with its processes, when its thread is interrupted. */
  public interface Work {
    void run() throws InterruptedException;
  }

  /** A guard of this process's disk. */
  public static SpaceWatch of(String what, Path... directories) {
    return new SpaceWatch(DiskSpace.ofProcess(), what, List.of(directories), false);
  }

  /** A guard of a restore. */
  static SpaceWatch ofRestore(DiskSpace space, BackupSettings settings, Path work) {
    return new SpaceWatch(
        settings.isAnyway() ? space.whole() : space,
        "the restore",
        List.of(settings.data(), work),
        true);
  }

  /**
   * Does the work, and throws what it throws.
   *
   * @throws AbortedException if the work was ended for lack of space
   */
  public void during(Work work) throws InterruptedException {
    during(work, () -> {});
  }

  /** The same. It also runs a step with each check, and at the end. */
  public void during(Work work, Runnable step) throws InterruptedException {
    FutureTask<Boolean> task =
        new FutureTask<>(() -> {
          work.run();
          return true;
        });
    Thread thread = Thread.ofVirtual().name(Thread.currentThread().getName()).start(task);
    try {
      while (!thread.join(PAUSE)) {
        directories.forEach(this::check);
        step.run();
      }
      var _ = task.get();
      step.run();
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case RuntimeException failure -> throw failure;
        case Error error -> throw error;
        case null, default -> throw new IllegalStateException(e);
      }
    } finally {
      thread.interrupt();
      thread.join();
    }
  }

  private void check(Path directory) {
    try {
      space.check(directory, MARGIN, what + " was stopped because it still");
    } catch (BackupFailure e) {
      throw canOverride && space.whole().room(directory) >= MARGIN
          ? new AbortedException(e.getMessage() + ". " + RestoreSpace.TRY_ANYWAY)
          : new AbortedException(e);
    }
  }
}
