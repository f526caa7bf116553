package io.setkeeper.backup.pull;

import io.setkeeper.backup.agent.StoredRestoreTest;
import io.setkeeper.backup.mongod.Versions;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.mongodb.backup.Integrity;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.RecoveryPlan;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.isolated.ReceivedBackups;
import io.setkeeper.repository.restic.IntegrityCheck;
import io.setkeeper.repository.restic.Repository;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The restore tests and the integrity check of an isolated repository. They only read its backups,
 * so the pull continues beside them.
 *
 * @param repositories opens the repository for a StatefulSet
 */
record PullVerification(
    PullSettings settings, ReceivedBackups backups, Function<String, Repository> repositories) {
  private static final Logger LOG = LoggerFactory.getLogger(PullVerification.class);

  /**
   * The StatefulSets whose newest base backup can be tested, and has arrived since the last test.
   */
  List<StoredSet> due() {
    return backups.side().sets().stream()
        .filter(it -> settings.mongod().isPresent() && isDue(it.current()))
        .toList();
  }

  private boolean isDue(Backups own) {
    if (own.copies().isEmpty() || own.restoreTestOf(own.copies().getLast()).isEmpty()) {
      return false;
    }
    Optional<RestoreTestResult> last = own.lastRestoreTest();
    return settings.verifiesNow()
        || last.isEmpty()
        || last.get().ended().minus(last.get().took()).getEpochSecond()
            < backups.receipt(own.copies().getLast().id());
  }

  /** Runs the tests that are due, and returns why some can't run. Their results are saved. */
  List<String> runRestoreTests() throws InterruptedException {
    List<String> problems = new ArrayList<>();
    for (StoredSet stored : due()) {
      Path mongod = settings.mongod().orElseThrow();
      Optional<MongoVersion> release = Versions.release(mongod);
      Backups own = stored.current();
      BaseBackup newest = own.copies().getLast();
      RecoveryPlan plan = own.restoreTestOf(newest).orElseThrow();
      Optional<MongoVersion> needed = release.flatMap(newest::needsInsteadOf);
      if (needed.isPresent()) {
        problems.add(
            "The restore test of %s needs MongoDB %s. Specify it with --mongod, or with --mongodb-image for a CronJob"
                .formatted(stored.of(), needed.get()));
      } else if (release.flatMap(plan.copy()::needsInsteadOf).isPresent()) {
        LOG.warn(
            "No restore test of {}: this MongoDB version can't open the previous base backup",
            stored.of());
      } else {
        LOG.info("Running the restore test of {}", stored.of());
        new StoredRestoreTest(
                mongod, repositories.apply(stored.of()), settings.work().resolve("test"))
            .run(own, newest);
      }
    }
    return problems;
  }

  /** Returns the damage; empty if there is none. */
  String checkIntegrity(Instant now) throws InterruptedException {
    LOG.info("Checking the integrity of the isolated repository");
    IntegrityCheck check = repositories.apply(IsolatedRepository.OWNER).integrity();
    Integrity state = check.run(check.load(), now);
    check.save(state);
    if (state.damage().isEmpty()) {
      LOG.info(
          "Integrity check passed: {}% of the repository was read in the last 30 days",
          state.percent(now));
    }
    return state.damage().map(Integrity.Damage::text).orElse("");
  }
}
