package io.setkeeper.backup.agent;

import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.backup.mongod.Versions;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.Description;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.restic.Inventory;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.restic.StoredFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of the restore test's CronJob. It tests the newest base backup of a set, or of each set
 * of its sharded cluster, unless that has a result. It needs only the repository. A test that finds
 * a fault is a result, not a failure of the run.
 *
 * @param work the work directory, which may last from run to run
 */
public record RestoreTestJob(BackupSettings settings, Path work) {
  private static final Logger LOG = LoggerFactory.getLogger(RestoreTestJob.class);

  /**
   * Waits for another run in the same directory, and runs the tests that are due.
   *
   * @throws BackupFailure if one is due, and has no result afterwards
   */
  public void run() throws InterruptedException {
    try (FileChannel file =
            FileChannel.open(
                work.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock _ = file.lock()) {
      runTests();
    } catch (IOException e) {
      throw new BackupFailure("the work directory %s can't be used: %s".formatted(work, e), e);
    }
  }

  private void runTests() throws InterruptedException {
    Inventory inventory = new Inventory(repository(settings.of()).withoutLocks());
    List<StoredSet> all;
    try {
      all = inventory.list();
    } catch (BackupFailure e) {
      // A member creates the repository, and reports it if that fails.
      if (!new StoredFiles(inventory.repository()).isGone(e)) {
        throw e;
      }
      all = List.of();
    }
    List<StoredSet> due = all.stream().filter(RestoreTestJob::isUntested).toList();
    List<String> own = due.isEmpty() ? List.of() : statefulSets(inventory, all);
    List<String> problems = new ArrayList<>();
    for (StoredSet stored : due) {
      if (own.contains(stored.of())) {
        test(inventory, stored).ifPresent(problems::add);
      }
    }
    if (!problems.isEmpty()) {
      throw new BackupFailure(String.join("; ", problems));
    }
    LOG.info("No restore test is due");
  }

  private static boolean isUntested(StoredSet stored) {
    Backups own = stored.current();
    return !own.copies().isEmpty()
        && own.dueRestoreTest(own.copies().getLast().set(), Optional.empty()).isPresent();
  }

  /** This StatefulSet, and the others of its cluster. The repository may have still more. */
  private List<String> statefulSets(Inventory inventory, List<StoredSet> all)
      throws InterruptedException {
    for (StoredSet config : all) {
      List<String> cluster = new ArrayList<>(List.of(config.of()));
      for (Topology.Shard shard :
          inventory.topology(config).map(Topology::shards).orElse(List.of())) {
        cluster.add(config.namespace() + "/" + shard.statefulSet());
      }
      if (cluster.size() > 1 && cluster.contains(settings.of())) {
        return List.copyOf(cluster);
      }
    }
    return List.of(settings.of());
  }

  /** Returns why the test can't run. */
  private Optional<String> test(Inventory inventory, StoredSet stored) throws InterruptedException {
    Optional<MongoVersion> release = Versions.release(settings.program());
    Repository repository = repository(stored.of());
    // The tests of the other sets may have taken hours.
    Backups own = repository.withoutLocks().list();
    String set = stored.current().copies().getLast().set();
    Optional<BaseBackup> newest = own.newest(set);
    Optional<MongoVersion> needed = newest.flatMap(it -> release.flatMap(it::needsInsteadOf));
    if (needed.filter(it -> it.compareTo(release.orElseThrow()) > 0).isPresent()) {
      return Optional.of(
          "the restore test of %s needs MongoDB %s. Give its CronJob the members' image"
              .formatted(stored.of(), needed.get()));
    }
    if (own.dueRestoreTest(set, release).isEmpty()) {
      return Optional.empty();
    }
    LOG.info("Running the restore test of {}", stored.of());
    Optional<Description> description = stored.descriptionsOf(set).last();
    long volume =
        ManifestArchiver.DescriptionText.volume(
            description.isPresent() ? inventory.read(description.get()) : "");
    // Only an emptyDir has a limit, and it ends with this pod.
    Optional<Path> kept =
        Optional.of(work.resolve("kept")).filter(_ -> DiskSpace.ofProcess().limit().isEmpty());
    new StoredRestoreTest(settings.program(), repository, work.resolve("test"), volume, kept)
        .run(own, newest.orElseThrow());
    return Optional.empty();
  }

  private Repository repository(String of) {
    return new Repository(settings.environment(), of, work.resolve("restic"));
  }
}
