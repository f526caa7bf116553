package io.setkeeper.backup.agent;

import io.setkeeper.backup.disk.SnapshotFiles;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.system.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The job of the pod that has a volume from a VolumeSnapshot in the place of the member's: it saves
 * the files as a base backup, and verifies it on that volume. Its results are in the repository.
 *
 * @param set the {@code replicaSetId}
 * @param at the newest entry of the files' oplog, which a majority has
 * @param features their featureCompatibilityVersion; empty if it is not known
 * @param volume the size of the member's volume in bytes, on which a restore must fit. This pod's
 *     can be larger.
 */
public record SnapshotJob(String set, OpTime at, Optional<MongoVersion> features, long volume) {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotJob.class);
  private static final String COMMAND = "snapshot";
  private static final String UNKNOWN = "unknown";
  private static final int ARGUMENTS = 7;
  private static final Duration ARCHIVED = Duration.ofMinutes(5);

  /** The job that a program's arguments name; empty if they name none. */
  public static Optional<SnapshotJob> of(List<String> arguments) {
    if (arguments.size() != ARGUMENTS || !arguments.getFirst().equals(COMMAND)) {
      return Optional.empty();
    }
    OpTime at =
        new OpTime(
            Long.parseLong(arguments.get(2)),
            Long.parseLong(arguments.get(3)),
            Long.parseLong(arguments.get(4)));
    return Optional.of(
        new SnapshotJob(
            arguments.get(1),
            at,
            MongoVersion.parse(arguments.get(5)),
            Long.parseLong(arguments.get(6))));
  }

  List<String> arguments() {
    return Stream.of(
            COMMAND,
            set,
            at.term(),
            at.seconds(),
            at.increment(),
            features.map(MongoVersion::toString).orElse(UNKNOWN),
            volume)
        .map(String::valueOf)
        .toList();
  }

  /**
   * Saves the base backup, and verifies it unless that is turned off. A restore test that finds
   * other data is a result, not a failure.
   *
   * @param work a directory for restic's cache
   * @throws BackupFailure if the base backup or the result of its restore test is not in the
   *     repository
   */
  public void run(BackupSettings settings, Path work) throws InterruptedException {
    Repository repository =
        new Repository(settings.environment(), settings.of(), work.resolve("restic"));
    Path files = SnapshotFiles.gather(settings.data());
    if (settings.hasRestoreTest()) {
      new BaseBackupTrim(settings.program(), files).trim();
    }
    BaseBackup copy = repository.save(files, set, at, features);
    LOG.info("Saved the snapshot of {}", at.words());
    if (!settings.hasRestoreTest()) {
      return;
    }
    BackupCatalog catalog = new BackupCatalog(_ -> {});
    catalog.begin(onceArchived(repository), Optional.of(set));
    try {
      new RestoreVerifier(
              settings.program(), repository, catalog, files.resolveSibling("proof"), () -> volume)
          .verify(copy, files);
    } catch (UnusableBackupException e) {
      repository.delete(List.of(copy.id()));
      throw new BackupFailure("the base backup is unusable: " + e.getMessage(), e);
    }
    if (catalog.backups().restoreTests().stream()
        .anyMatch(restoreTest -> restoreTest.id().isEmpty())) {
      throw new BackupFailure("the result of the restore test can't be saved");
    }
  }

  /**
   * What the repository has when the member's backup process has archived up to the base backup.
   */
  private Backups onceArchived(Repository repository) throws InterruptedException {
    Poll poll = Poll.of(Duration.ofSeconds(2), ARCHIVED);
    Backups backups = repository.list();
    while (backups.archived(set).filter(to -> to.compareTo(at) > 0).isEmpty() && poll.pause()) {
      backups = repository.list();
    }
    return backups;
  }
}
