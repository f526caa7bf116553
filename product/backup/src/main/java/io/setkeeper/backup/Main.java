package io.setkeeper.backup;

import io.setkeeper.backup.agent.Agent;
import io.setkeeper.backup.agent.RestoreTestJob;
import io.setkeeper.backup.agent.SnapshotJob;
import io.setkeeper.backup.collection.CollectionRestoreJob;
import io.setkeeper.backup.pull.PullJob;
import io.setkeeper.backup.restore.RestoreJob;
import io.setkeeper.backup.restore.SwitchJob;
import io.setkeeper.backup.seed.SeedJob;
import io.setkeeper.core.backup.RestoreTestSetting;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.Installation;
import io.setkeeper.repository.RestoreFailure;
import io.setkeeper.repository.collection.WorkerProtocol;
import io.setkeeper.repository.isolated.PullProtocol;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The entry point of the backup process. Without an argument, it makes backups until it is asked to
 * end. With {@code restore}, it restores a member's data and ends, or runs a {@link
 * CollectionRestoreJob} or a {@link SwitchJob}. With {@code install} and a directory, it copies the
 * program there. With the arguments of a {@link SnapshotJob}, it runs that, in the container {@code
 * seed} a {@link SeedJob}, with {@code pull} a {@link PullJob}, and with {@code restore-test} a
 * {@link RestoreTestJob}.
 */
public final class Main {
  private static final int FAILED = 1;
  private static final String INSTALL = "install";

  private interface Work {
    void run() throws InterruptedException;
  }

  private Main() {}

  /** All settings come from the environment. Files go to the working directory. */
  public static void main(String[] arguments) {
    try {
      run(List.of(arguments), new BackupSettings(System.getenv()), Path.of("").toAbsolutePath());
    } catch (BackupFailure e) {
      System.err.println(RestoreFailure.report(e));
      System.exit(FAILED);
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }

  private static void run(List<String> arguments, BackupSettings settings, Path work)
      throws InterruptedException {

    Optional<SnapshotJob> job = SnapshotJob.of(arguments);
    // This comes first, because the container seed may have the arguments of an installation.
    if (settings.environment().containsKey("SETKEEPER_SEED_UID")) {
      untilAskedToEnd(new SeedJob(settings, work, System.out::println)::run);
    } else if (arguments.size() == 2 && arguments.getFirst().equals(INSTALL)) {
      Installation.copy(Installation.home(), Path.of(arguments.getLast()));
    } else if (settings.environment().containsKey(WorkerProtocol.SELECTION)) {
      new CollectionRestoreJob(settings, work, System.out::println).run();
      // A StatefulSet restarts a container that exits. The CLI reads the log, and deletes the pod.
      Thread.sleep(Long.MAX_VALUE);
    } else if (SwitchJob.isWanted(settings)) {
      new SwitchJob(settings, work, System.out::println).run();
    } else if (arguments.equals(List.of("restore"))) {
      new RestoreJob(settings, work, System.out::println).run();
    } else if (arguments.equals(List.of(PullProtocol.COMMAND))) {
      PullJob pull = new PullJob(settings, work, InstantSource.system(), System.err::println);
      AtomicInteger code = new AtomicInteger();
      untilAskedToEnd(() -> code.set(pull.run()));
      System.exit(code.get());
    } else if (arguments.equals(List.of(RestoreTestSetting.COMMAND))) {
      untilAskedToEnd(new RestoreTestJob(settings, work)::run);
    } else if (job.isPresent()) {
      untilAskedToEnd(() -> job.get().run(settings, work));
    } else {
      untilAskedToEnd(new Agent(settings, work)::run);
    }
  }

  private static void untilAskedToEnd(Work work) throws InterruptedException {
    Thread main = Thread.currentThread();
    CountDownLatch ended = new CountDownLatch(1);
    Runtime.getRuntime()
        .addShutdownHook(Thread.ofPlatform().name("end").unstarted(() -> end(main, ended)));
    try {
      work.run();
    } finally {
      ended.countDown();
    }
  }

  /**
   * Ends the work. It may have locked a mongod, or the repository. The main thread itself may wait
   * for this one.
   */
  private static void end(Thread main, CountDownLatch ended) {
    main.interrupt();
    try {
      ended.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
