package io.setkeeper.backup.agent;

import io.setkeeper.backup.task.Interruption;
import io.setkeeper.mongodb.backup.BackupLoss;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.FailureReason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that saves the retention before any backup expires, reports a shorter one, and passes
 * its acknowledgement to the {@link RetentionGuard}s. No deletion relies on it.
 *
 * @param second is loaded by the {@link SecondRepository}
 * @param duty the {@code replicaSetId} while this process writes to the repository
 * @param annotation reads the StatefulSet's acknowledgement
 */
record RetentionWatch(
    RetentionGuard first,
    Optional<RetentionGuard> second,
    BackupCatalog catalog,
    Supplier<Optional<String>> duty,
    Supplier<String> annotation) {
  private static final Logger LOG = LoggerFactory.getLogger(RetentionWatch.class);
  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final Duration AFTER_FAILURE = Duration.ofMinutes(1);

  /** Runs until it is interrupted. */
  void run() throws InterruptedException {
    long loaded = -1;
    Optional<BackupLoss> mended = Optional.empty();
    while (true) {
      Thread.sleep(PAUSE);
      long term = catalog.term();
      Optional<String> set = duty.get();
      if (set.isEmpty()) {
        continue;
      }
      try {
        if (loaded != term) {
          var _ = first.load(set.get(), catalog.backups());
          loaded = term;
        }
        follow();
        Optional<BackupLoss> loss = catalog.loss().filter(BackupLoss::isTraced);
        if (loss.isPresent() && !loss.equals(mended)) {
          first.afterLoss(set.get(), catalog.backups());
          mended = loss;
        }
      } catch (BackupFailure e) {
        Interruption.check();
        LOG.info("The retention is not saved, and will be retried: {}", FailureReason.of(e));
        Thread.sleep(AFTER_FAILURE);
      }
    }
  }

  private void follow() throws InterruptedException {
    List<RetentionGuard> guards = Stream.concat(Stream.of(first), second.stream()).toList();
    catalog.hasHeldRetentions(guards.stream().flatMap(it -> it.held().stream()).toList());
    for (RetentionGuard guard : guards) {
      if (guard.held().isPresent()) {
        guard.acknowledge(annotation.get());
      }
    }
  }
}
