package io.setkeeper.backup.agent;

import io.setkeeper.backup.BackupFailure;
import io.setkeeper.backup.history.Plan;
import io.setkeeper.backup.history.Stretch;
import io.setkeeper.backup.oplog.ArchivedOplog;
import io.setkeeper.backup.repository.Repository;
import java.nio.file.Path;
import java.util.stream.IntStream;

/**
 * The parts of a restore, fetched from the repository.
 *
 * @param folder an empty folder
 */
record Fetched(Repository repository, Path folder) {
  private static final String FILES = "files";

  /** Fetches the oplog and the copy, and returns the folder with the copied files. */
  Path fetch(Plan plan) throws InterruptedException {
    fetchOplog(plan);
    Path files = folder.resolve(FILES);
    fetchCopy(plan, files);
    return files;
  }

  /** Fetches the copy alone. */
  void fetchCopy(Plan plan, Path files) throws InterruptedException {
    restore(plan.copy().id(), files, "the copy of " + plan.copy().at().words());
  }

  private void restore(String id, Path to, String what) throws InterruptedException {
    try {
      repository.restore(id, to);
    } catch (BackupFailure e) {
      throw new BackupFailure("%s, snapshot %s: %s".formatted(what, id, e.getMessage()), e);
    }
  }

  /** Fetches the oplog alone. */
  void fetchOplog(Plan plan) throws InterruptedException {
    for (int i = 0; i < plan.stretches().size(); i++) {
      Stretch stretch = plan.stretches().get(i);
      restore(
          stretch.id(), stretch(folder, i), "the archived oplog since " + stretch.from().words());
    }
  }

  /** The oplog that was fetched into a folder. */
  static ArchivedOplog oplog(Path folder, Plan plan) {
    return new ArchivedOplog(
        IntStream.range(0, plan.stretches().size()).mapToObj(i -> stretch(folder, i)).toList(),
        plan.limit());
  }

  private static Path stretch(Path folder, int index) {
    return folder.resolve("oplog-" + index);
  }
}
