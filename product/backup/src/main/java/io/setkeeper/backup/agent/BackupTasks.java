package io.setkeeper.backup.agent;

import io.setkeeper.backup.agent.TaskThreads.Task;
import io.setkeeper.backup.agent.TaskThreads.Work;
import io.setkeeper.core.backup.Retention;
import io.setkeeper.core.backup.SetShutdown;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.Schedule;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;

/**
 * The tasks of a backup process: how the archiver, the scheduler, the retention and the loss watch
 * are connected, and the order in which all tasks stop. {@link Agent} runs them in a pod, and the
 * tests' simulation in virtual time.
 */
final class BackupTasks {
  /**
   * What the tasks work with.
   *
   * @param unlockedStore the same repository as {@code store}, whose reads take no lock
   * @param isSharded whether the set belongs to a sharded cluster
   * @param sidecar posts a text to a path
   * @param failures the file that counts the failed base backups
   */
  record Surroundings(
      Duty duty,
      OplogFeed.Opener oplog,
      BackupStore store,
      BackupStore unlockedStore,
      RetentionTask.Rule retentionRule,
      BooleanSupplier isSharded,
      BinaryOperator<String> sidecar,
      Path failures) {}

  /** The settings that the tasks follow. */
  record Policy(Schedule schedule, Duration archiveEvery, Retention keep) {}

  /** The steps after SIGTERM. {@link Termination} has the real ones. */
  interface Shutdown {
    /** Waits until it is known whether the whole set is shutting down; empty if it is not. */
    Optional<SetShutdown> awaitNotice() throws InterruptedException;

    /**
     * Archives the end of the oplog, and reports the result.
     *
     * @param known what this process knows of the repository
     */
    void archive(SetShutdown notice, Backups known) throws InterruptedException;

    /** Copies the last backups to the second repository. */
    void finishSecondRepository() throws InterruptedException;
  }

  private final TaskThreads threads;
  private final BackupCatalog catalog;
  private final Duty duty;
  private final Schedule schedule;
  private final Archiver archiver;
  private final LossWatch losses;
  private final Retries retries;
  private final RetentionTask retention;

  /** The tasks that the archive needs. */
  private final List<Task> archiving = new ArrayList<>();

  private final List<Task> others = new ArrayList<>();

  /** Connects the tasks, and starts none. */
  BackupTasks(TaskThreads threads, BackupCatalog catalog, Surroundings pod, Policy policy) {
    this.threads = threads;
    this.catalog = catalog;
    duty = pod.duty();
    schedule = policy.schedule();
    archiver =
        new Archiver(
            pod.oplog(),
            duty,
            pod.store(),
            catalog,
            policy.archiveEvery(),
            threads.monotonicClock());
    losses =
        new LossWatch(
            pod.unlockedStore(),
            catalog,
            policy.keep(),
            pod.isSharded(),
            () -> pod.duty().set().isPresent(),
            pod.sidecar(),
            archiver::reopen,
            threads.clock(),
            threads.newLock());
    retries = new Retries(schedule.every(), pod.failures());
    retention =
        new RetentionTask(
            policy.keep(),
            pod.retentionRule(),
            schedule.zone(),
            pod.store(),
            catalog,
            retries::isUnfinished,
            pod.isSharded(),
            losses::beforeDeletion,
            threads.clock());
  }

  Archiver archiver() {
    return archiver;
  }

  LossWatch losses() {
    return losses;
  }

  Retries retries() {
    return retries;
  }

  /**
   * Starts the connected tasks.
   *
   * @param dutyWatch keeps the {@link Duty} up to date
   */
  void start(Work dutyWatch, BaseBackupSource source) {
    BaseBackupScheduler scheduler =
        new BaseBackupScheduler(
            source, duty, archiver::active, catalog, schedule, retries, retention, threads.clock());
    archiving.add(threads.start("role", dutyWatch));
    archiving.add(threads.start("archive", () -> archiver.run(threads)));
    add("copy", () -> scheduler.run(threads));
    add("losses", () -> losses.run(threads));
  }

  /** Starts another task, which stops at SIGTERM. */
  void add(String name, Work work) {
    others.add(threads.start(name, work));
  }

  /**
   * Stops all tasks. A base backup must unlock its member at once. Archiving continues until the
   * notice, because the member takes writes during its preStop hook. The end of the oplog does not
   * wait for a task that is slow to stop, but the second repository does, to get all that was
   * saved.
   */
  void stop(Shutdown shutdown) throws InterruptedException {
    others.forEach(Task::interrupt);
    Optional<SetShutdown> notice = shutdown.awaitNotice();
    Backups known = archiver.active().isPresent() ? catalog.backups() : Backups.NONE;
    archiving.forEach(Task::interrupt);
    if (notice.isPresent()) {
      shutdown.archive(notice.get(), known);
    }
    join(others);
    join(archiving);
    if (notice.isPresent()) {
      shutdown.finishSecondRepository();
    }
  }

  private static void join(List<Task> tasks) throws InterruptedException {
    for (Task task : tasks) {
      task.join();
    }
  }
}
