package io.setkeeper.backup.agent;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import io.setkeeper.backup.task.Interruption;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.restic.StoredFiles;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The watch for data and index files that disappear while their snapshots stay. A prune deletes
 * such files too, so a name that is gone only starts a check of the repository's structure.
 */
final class DataWatch {
  private static final Logger LOG = LoggerFactory.getLogger(DataWatch.class);
  private static final Duration EVERY = Duration.ofMinutes(2);
  private static final Duration AFTER_FAILED_REPAIR = Duration.ofMinutes(15);

  /** No listing has seen the newest files, so the check also runs for a hundredth of the time. */
  private static final int PAUSE_FACTOR = 100;

  private final StoredFiles files;
  private final BackupCatalog catalog;
  private final LossWatch losses;

  /** The files that existed before the last successful check, or appeared later. */
  private Set<String> known = Set.of();

  private Instant due = Instant.MIN;

  DataWatch(StoredFiles files, BackupCatalog catalog, LossWatch losses) {
    this.files = files;
    this.catalog = catalog;
    this.losses = losses;
  }

  /** Watches while this process reports on the backups, until it is interrupted. */
  void run(MongoClient mongod) throws InterruptedException {
    while (true) {
      Thread.sleep(EVERY);
      try {
        if (catalog.isOnDuty() && IntegrityTask.isResponsible(mongod)) {
          look();
        } else {
          known = Set.of();
        }
      } catch (BackupFailure | MongoException e) {
        Interruption.check();
        LOG.info("The check for lost data files did not finish: {}", e.getMessage());
        // A repair that fails would lock the repository again and again.
        Thread.sleep(catalog.loss().isPresent() ? AFTER_FAILED_REPAIR : Duration.ZERO);
      }
    }
  }

  void look() throws InterruptedException {
    Set<String> present = new HashSet<>(files.names("packs"));
    present.addAll(files.names("index"));
    Instant begun = Instant.now();
    if (known.isEmpty()
        || !present.containsAll(known)
        || (begun.isAfter(due) && catalog.isIdle())) {
      known = Set.of();
      boolean lacksData = files.lacksData();
      due = begun.plus(Duration.between(begun, Instant.now()).multipliedBy(PAUSE_FACTOR));
      if (lacksData) {
        losses.lacksData();
        files.repair();
      }
      losses.hasAllData();
    }
    known = present;
  }
}
