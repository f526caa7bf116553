package io.setkeeper.backup.agent;

import io.setkeeper.backup.task.Interruption;
import io.setkeeper.core.backup.RestoreTestPod;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.Verification;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The watch for the results of a {@link RestoreTestJob}. It adds them to the catalog, and reports a
 * test that makes no progress as one that has failed.
 *
 * <p>A test may take many hours, so a pod that is ready and not terminating counts as progress. A
 * short run does not, because it may look at another repository. Neither does a run after two pods
 * have failed.
 */
final class RestoreTestWatch {
  /** Six runs of the CronJob. A pod may have to wait for a new node, its image and its volume. */
  static final Duration PATIENCE = Duration.ofMinutes(30);

  private static final Logger LOG = LoggerFactory.getLogger(RestoreTestWatch.class);
  private static final Duration PAUSE = Duration.ofSeconds(3);
  private static final Duration BETWEEN_LISTINGS = Duration.ofMinutes(1);
  private static final Duration SHORT_RUN = Duration.ofMinutes(2);

  private final ResultSource store;
  private final BackupCatalog catalog;
  private final Supplier<RestoreTestPod> pods;
  private final InstantSource clock;
  private final Set<String> failed = new HashSet<>();
  private RestoreTestPod last = RestoreTestPod.NONE;
  private long lastTested;
  private Instant runningSince = Instant.MAX;
  private Instant nextListing = Instant.MIN;

  /** Empty while no test is due. */
  private Optional<Instant> progressed = Optional.empty();

  private Optional<RestoreTestResult> overdue = Optional.empty();

  /** A listing of the repository that takes no lock. */
  interface ResultSource {
    Backups list() throws InterruptedException;
  }

  RestoreTestWatch(
      ResultSource store,
      BackupCatalog catalog,
      Supplier<RestoreTestPod> pods,
      InstantSource clock) {
    this.store = store;
    this.catalog = catalog;
    this.pods = pods;
    this.clock = clock;
  }

  void run() throws InterruptedException {
    while (true) {
      Thread.sleep(PAUSE);
      step();
    }
  }

  void step() throws InterruptedException {
    // The retention's listing may have brought a result, too.
    long tested = catalog.backups().testedThrough(catalog.set());
    if (!catalog.isOnDuty() || tested != lastTested) {
      lastTested = tested;
      forget();
    }
    if (!catalog.isOnDuty()) {
      return;
    }
    if (!catalog.awaitsRestoreTest()) {
      // A new base backup can't be tested until the archive reaches it, so a fault stays.
      progressed = progressed.filter(_ -> overdue.isPresent());
      catalog.hasTestPod(RestoreTestPod.NONE, overdue);
      return;
    }
    Instant now = clock.instant();
    RestoreTestPod pod = look();
    boolean isOtherRun = !pod.running().equals(last.running());
    runningSince = isOtherRun ? now : runningSince;
    last = pod;
    if (isOtherRun || !now.isBefore(nextListing)) {
      nextListing = now.plus(BETWEEN_LISTINGS);
      if (addResults()) {
        forget();
        return;
      }
    }
    judge(pod, now);
    catalog.hasTestPod(pod, overdue);
  }

  private void judge(RestoreTestPod pod, Instant now) {
    if (!pod.failed().isEmpty() && failed.size() < 2) {
      failed.add(pod.failed());
    }
    boolean isWorking =
        !pod.running().isEmpty() && failed.size() < 2 && now.isAfter(runningSince.plus(SHORT_RUN));
    if (progressed.isEmpty() || isWorking) {
      progressed = Optional.of(now);
    } else if (now.isAfter(progressed.get().plus(PATIENCE))) {
      String fault =
          "it has made no progress for %d minutes: %s".formatted(PATIENCE.toMinutes(), pod.state());
      LOG.error("Restore test FAILED: {}", fault);
      overdue = Optional.of(new RestoreTestResult(now, Duration.ZERO, fault));
      progressed = Optional.of(now);
    }
  }

  private RestoreTestPod look() throws InterruptedException {
    try {
      return pods.get();
    } catch (BackupFailure e) {
      Interruption.check();
      return RestoreTestPod.UNKNOWN;
    }
  }

  /** Returns whether there is a new one. */
  private boolean addResults() throws InterruptedException {
    String set = catalog.set();
    long known = catalog.backups().testedThrough(set);
    List<Verification> added;
    try {
      added =
          store.list().only(set).restoreTests().stream().filter(it -> it.tested() > known).toList();
    } catch (BackupFailure reportedByTheArchiver) {
      Interruption.check();
      return false;
    }
    for (Verification test : added) {
      String fault = test.result().fault();
      LOG.info("Restore test {}", fault.isEmpty() ? "passed" : "FAILED: " + fault);
      catalog.add(test);
    }
    return !added.isEmpty();
  }

  private void forget() {
    failed.clear();
    progressed = Optional.empty();
    overdue = Optional.empty();
    catalog.hasTestPod(RestoreTestPod.NONE, overdue);
  }
}
