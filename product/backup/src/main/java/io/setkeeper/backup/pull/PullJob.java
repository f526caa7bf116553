package io.setkeeper.backup.pull;

import io.setkeeper.backup.task.Interruption;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.Installation;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.isolated.PullState;
import io.setkeeper.repository.report.ReportText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of {@code backup pull}: it copies, verifies what is due, and applies the retention once a
 * day. Nothing expires in a run that has any problem.
 *
 * @param errors receives a line for each problem
 */
public record PullJob(
    BackupSettings variables, Path directory, InstantSource clock, Consumer<String> errors) {
  private static final Logger LOG = LoggerFactory.getLogger(PullJob.class);
  private static final int PROBLEM = 1;
  private static final int WRONG_SETTINGS = 2;
  private static final Duration BETWEEN_CHECKS = Duration.ofDays(1);

  /** The time between two pulls while a verification keeps the next run from starting. */
  private static final Duration WHILE_VERIFYING = Duration.ofMinutes(10);

  /** Returns the exit code. */
  public int run() throws InterruptedException {
    PullSettings settings;
    try {
      settings = PullSettings.of(variables, directory);
    } catch (BackupFailure e) {
      errors.accept("The pull can't start: " + e.getMessage());
      return WRONG_SETTINGS;
    }
    List<String> problems;
    try {
      problems = run(settings);
    } catch (BackupFailure e) {
      problems =
          List.of(
              "The pull into %s failed: %s"
                  .formatted(settings.isolated().address(), e.getMessage()));
    } catch (IOException e) {
      problems = List.of("The work directory %s can't be used: %s".formatted(settings.work(), e));
    }
    // The names of collections and files come from the source.
    problems.forEach(it -> errors.accept(it.replaceAll("[\\p{Cc}\\p{Cf}]", "?")));
    return problems.isEmpty() ? 0 : PROBLEM;
  }

  private List<String> run(PullSettings settings) throws IOException, InterruptedException {
    Optional<PullDirectory> taken = PullDirectory.take(settings.work());
    if (taken.isEmpty()) {
      String busy = "Another pull is running in " + settings.work();
      LOG.info(busy);
      return settings.acknowledges() || settings.verifiesNow()
          ? List.of(busy + ". Try again when it has finished")
          : List.of();
    }
    try (PullDirectory work = taken.get()) {
      // On a machine, restic itself recognizes the lock of a process that is gone.
      List<String> stopped =
          Installation.isInContainer()
              ? work.begin(variables.pod(), PullDirectory.boot())
              : List.of();
      IsolatedRepository isolated = new IsolatedRepository(settings, clock);
      String address = settings.isolated().address();
      isolated.open(settings.acknowledges() || !work.knows(address), stopped);
      work.remember(address);
      List<String> problems = List.of();
      if (settings.acknowledges()) {
        isolated.acknowledge();
        LOG.info("The present state of the source is acknowledged");
      } else {
        isolated.storeRetention();
        problems = pull(settings, isolated);
      }
      work.deleteUnusedCaches();
      work.finish();
      return problems;
    }
  }

  private List<String> pull(PullSettings settings, IsolatedRepository isolated)
      throws InterruptedException {
    List<String> problems = new ArrayList<>(isolated.pull());
    Instant now = clock.instant();
    boolean isDaily =
        settings.verifiesNow() || !isolated.state().checked().plus(BETWEEN_CHECKS).isAfter(now);
    PullVerification verification =
        new PullVerification(settings, isolated.backups(), isolated::of);
    String damage = isolated.state().damage();
    try {
      if (!verification.due().isEmpty()) {
        problems.addAll(whilePulling(isolated, problems, verification::runRestoreTests));
        isolated.refresh();
      }
      if (isDaily) {
        damage = whilePulling(isolated, problems, () -> verification.checkIntegrity(now));
      }
    } catch (BackupFailure e) {
      Interruption.check();
      problems.add("The verification did not finish: " + e.getMessage());
      isDaily = false;
    }
    ReportText text = new ReportText(clock.instant(), ZoneId.systemDefault());
    problems.addAll(0, standing(isolated, damage, text));
    if (isDaily) {
      if (problems.isEmpty()) {
        isolated.expire();
      }
      isolated.save(isolated.state().withCheck(now, damage));
    }
    isolated.backups().side().sets().forEach(it -> LOG.info("{}", summary(it, settings, text)));
    if (!problems.isEmpty()) {
      problems.add(
          "Nothing expires in the isolated repository until this is resolved (docs/backup/intruder.md#if-a-pull-fails)");
    }
    return problems.stream().distinct().toList();
  }

  /** Does long work in another thread, and adds the problems of the pulls beside it. */
  private static <T> T whilePulling(
      IsolatedRepository isolated, List<String> problems, Callable<T> work)
      throws InterruptedException {
    FutureTask<T> task = new FutureTask<>(work);
    Thread thread = Thread.ofVirtual().name("verify").start(task);
    try {
      while (!thread.join(WHILE_VERIFYING)) {
        problems.addAll(isolated.pull());
      }
      return task.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : new IllegalStateException(e);
    } finally {
      thread.interrupt();
      thread.join();
    }
  }

  /** The problems that last from run to run. */
  private static List<String> standing(
      IsolatedRepository isolated, String damage, ReportText text) {
    List<String> problems = new ArrayList<>();
    PullState state = isolated.state();
    state
        .suspicion()
        .map(it ->
            "The source has changed suspiciously, as first seen %s: %s. If that was intended, run the pull once with --acknowledge"
                .formatted(text.words(it.seen()), it.what()))
        .ifPresent(problems::add);
    for (StoredSet stored : isolated.backups().side().sets()) {
      stored
          .current()
          .lastRestoreTest()
          .filter(it -> !it.fault().isEmpty() && !it.ended().isBefore(state.acknowledged().at()))
          .ifPresent(it ->
              problems.add("The restore test of %s FAILED: %s".formatted(stored.of(), it.fault())));
    }
    if (!damage.isEmpty()) {
      problems.add("The isolated repository is damaged: " + damage);
    }
    return problems;
  }

  private static String summary(StoredSet stored, PullSettings settings, ReportText text) {
    Optional<RestoreTestResult> test = stored.current().lastRestoreTest();
    String untested =
        settings.mongod().isEmpty()
            ? "The restore test is disabled"
            : "No restore test yet: it needs two base backups";
    return "%s: %s. %s."
        .formatted(
            stored.of(),
            stored.backups().windows().reversed().stream()
                .findFirst()
                .map(
                    it -> "the isolated repository can restore any point in time " + text.words(it))
                .orElse("nothing can be restored yet"),
            test.map(it ->
                    "Last restore test: %s, %s"
                        .formatted(
                            text.words(it.ended()), it.fault().isEmpty() ? "identical" : "FAILED"))
                .orElse(untested));
  }
}
