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
    List<String> problems = new ArrayList<>();
    for (StoredSet stored : untestedSets(inventory)) {
      Optional<String> problem = testIfDue(inventory, stored);
      problem.ifPresent(problems::add);
    }
    if (!problems.isEmpty()) {
      throw new BackupFailure(String.join("; ", problems));
    }
    LOG.info("No restore test is due");
  }

  /** The sets of this deployment whose newest base backup has no result. */
  private List<StoredSet> untestedSets(Inventory inventory) throws InterruptedException {
    List<StoredSet> all = list(inventory);
    List<StoredSet> untested = all.stream().filter(RestoreTestJob::isUntested).toList();
    if (untested.isEmpty()) {
      return List.of();
    }
    List<String> own = ownStatefulSets(inventory, all);
    return untested.stream().filter(it -> own.contains(it.of())).toList();
  }

  /** A missing repository has no sets. A member creates it, and reports it if that fails. */
  private static List<StoredSet> list(Inventory inventory) throws InterruptedException {
    try {
      return inventory.list();
    } catch (BackupFailure e) {
      if (new StoredFiles(inventory.repository()).isGone(e)) {
        return List.of();
      }
      throw e;
    }
  }

  private static boolean isUntested(StoredSet stored) {
    Backups own = stored.current();
    return !own.copies().isEmpty()
        && own.dueRestoreTest(own.copies().getLast().set(), Optional.empty()).isPresent();
  }

  /** This StatefulSet, and the others of its cluster. The repository may have still more. */
  private List<String> ownStatefulSets(Inventory inventory, List<StoredSet> all)
      throws InterruptedException {
    for (StoredSet configServers : all) {
      // Only the backups of config servers have a topology.
      List<Topology.Shard> shards =
          inventory.topology(configServers).map(Topology::shards).orElse(List.of());
      List<String> cluster = new ArrayList<>(List.of(configServers.of()));
      shards.forEach(it -> cluster.add(configServers.namespace() + "/" + it.statefulSet()));
      if (!shards.isEmpty() && cluster.contains(settings.of())) {
        return List.copyOf(cluster);
      }
    }
    return List.of(settings.of());
  }

  /** Returns why the test can't run; empty if it has run, or is no longer due. */
  private Optional<String> testIfDue(Inventory inventory, StoredSet stored)
      throws InterruptedException {
    Optional<MongoVersion> version = Versions.release(settings.program());
    Repository repository = repository(stored.of());
    // The tests of the other sets may have taken hours.
    Backups backups = repository.withoutLocks().list();
    String set = stored.current().copies().getLast().set();
    Optional<BaseBackup> newest = backups.newest(set);
    if (newest.isEmpty()) {
      return Optional.empty();
    }
    Optional<MongoVersion> needed = version.flatMap(it -> newerVersionFor(newest.get(), it));
    if (needed.isPresent()) {
      return Optional.of(
          "the restore test of %s needs MongoDB %s. Give its CronJob the members' image"
              .formatted(stored.of(), needed.get()));
    }
    if (backups.dueRestoreTest(set, version).isPresent()) {
      LOG.info("Running the restore test of {}", stored.of());
      long volume = volumeBytes(inventory, stored, set);
      new StoredRestoreTest(
              settings.program(), repository, work.resolve("test"), volume, keptDirectory())
          .run(backups, newest.get());
    }
    return Optional.empty();
  }

  /** The version that a base backup needs, if this pod's mongod is too old for it. */
  private static Optional<MongoVersion> newerVersionFor(BaseBackup backup, MongoVersion own) {
    return backup.needsInsteadOf(own).filter(needed -> needed.compareTo(own) > 0);
  }

  /** The size of the members' volumes, according to their stored manifests. */
  private static long volumeBytes(Inventory inventory, StoredSet stored, String set)
      throws InterruptedException {
    Optional<Description> description = stored.descriptionsOf(set).last();
    String text = description.isPresent() ? inventory.read(description.get()) : "";
    return ManifestArchiver.DescriptionText.volume(text);
  }

  /**
   * Where a base backup is kept for the next run. An emptyDir, which alone has a limit, keeps none.
   */
  private Optional<Path> keptDirectory() {
    boolean isEmptyDir = DiskSpace.ofProcess().limit().isPresent();
    return isEmptyDir ? Optional.empty() : Optional.of(work.resolve("kept"));
  }

  private Repository repository(String of) {
    return new Repository(settings.environment(), of, work.resolve("restic"));
  }
}
