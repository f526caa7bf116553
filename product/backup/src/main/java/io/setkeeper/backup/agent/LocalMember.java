package io.setkeeper.backup.agent;

import com.mongodb.client.MongoClient;
import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.backup.disk.FileMirror;
import io.setkeeper.backup.mongod.StorageOptions;
import io.setkeeper.backup.mongod.Versions;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.mongodb.backup.BackupRequest;
import io.setkeeper.mongodb.backup.SidecarPaths;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.restic.Repository;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonTimestamp;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This pod's mongod, its volume and its sidecar, as a {@link BaseBackupSource}. */
final class LocalMember implements BaseBackupSource {
  private static final Logger LOG = LoggerFactory.getLogger(LocalMember.class);
  private static final Duration SPACE_CHECKS = Duration.ofMinutes(5);

  private final BackupSettings settings;
  private final MongoClient mongod;
  private final Role role;
  private final Repository repository;
  private final BackupCatalog catalog;
  private final Archiver archiver;
  private final Retries retries;
  private final List<BaseBackupMethod> methods;
  private final BackupRequests orders;
  private final OplogGrowth growth;
  private Instant nextSpaceCheck = Instant.MIN;

  /**
   * @param methods the ways to take a base backup, the best one first. The last one is always
   *     available.
   */
  LocalMember(
      BackupSettings settings,
      MongoClient mongod,
      Role role,
      Repository repository,
      BackupCatalog catalog,
      Archiver archiver,
      Retries retries,
      List<BaseBackupMethod> methods) {
    this.settings = settings;
    this.mongod = mongod;
    this.role = role;
    this.repository = repository;
    this.catalog = catalog;
    this.archiver = archiver;
    this.retries = retries;
    this.methods = List.copyOf(methods);
    this.orders = new BackupRequests(settings.sidecar().map(SidecarClient::new));
    this.growth =
        new OplogGrowth(
            ids -> repository.contents().recordedSizes(ids),
            settings.data().toFile()::getTotalSpace,
            () -> DiskSpace.used(settings.data()));
  }

  @Override
  public void report(Instant now) {
    settings
        .sidecar()
        .flatMap(it -> ask(new SidecarClient(it), SidecarPaths.MEMBERS_PER_NODE))
        .map(String::strip)
        .filter(it -> it.matches("[1-9][0-9]?"))
        .map(Integer::valueOf)
        .ifPresent(catalog::hasMembersPerNode);
    if (now.isAfter(nextSpaceCheck) && settings.snapshotClass().isEmpty()) {
      nextSpaceCheck = now.plus(SPACE_CHECKS);
      long needed = neededWorkGi();
      catalog.hasProgress(it -> it.withNeededWorkGi(needed));
    }
  }

  private long neededWorkGi() {
    if (!settings.hasRestoreTest() && catalog.state().progress().fallback().isEmpty()) {
      return 0;
    }
    try {
      DiskSpace space = DiskSpace.ofProcess();
      return space.neededWorkGi(new FileMirror(settings.data(), space.work()).missingBytes());
    } catch (BackupFailure reportedByTheNextBackup) {
      return 0;
    }
  }

  @Override
  public Optional<Instant> request() {
    return orders.get();
  }

  @Override
  public Optional<MongoVersion> features() {
    return Versions.features(mongod);
  }

  @Override
  public Optional<String> oplogGrowth(Backups backups, String set, Instant now)
      throws InterruptedException {
    return growth.why(backups, set, now);
  }

  @Override
  public void copy(String set, String why) throws InterruptedException {
    var _ = role.primary().orElseThrow(() -> BackupFailure.postponed(Role.obstacle()));
    LOG.info("Starting a base backup, because {}", why);
    catalog.hasStep("Checking the member and the repository");
    checkOptions();
    repository.checkWritable();
    checkStable();
    catalog.hasProgress(it -> it.withFallback("").withPause(Optional.empty()));
    BaseBackupAttempt attempt =
        new BaseBackupAttempt(set, settings, mongod, role, repository, catalog, archiver, retries);
    for (BaseBackupMethod method : methods) {
      if (method.copy(attempt)) {
        return;
      }
    }
  }

  /** The manifests may have any option: not every container comes from {@code modernize}. */
  private void checkOptions() {
    StorageOptions.obstacle(StorageOptions.of(mongod))
        .ifPresent(why -> {
          throw new BackupFailure("this set can't be backed up: " + why);
        });
  }

  /** Without a stable checkpoint, mongod would apply no oplog to the base backup (measured). */
  private void checkStable() {
    var _ = run("fsync");
    BsonTimestamp none = new BsonTimestamp(0);
    if (run("replSetGetStatus").getTimestamp("lastStableRecoveryTimestamp", none).equals(none)) {
      throw BackupFailure.postponed("mongod has not written a stable checkpoint yet");
    }
  }

  private BsonDocument run(String command) {
    return mongod
        .getDatabase("admin")
        .runCommand(new BsonDocument(command, new BsonInt32(1)), BsonDocument.class);
  }

  private static Optional<String> ask(SidecarClient sidecar, String path) {
    try {
      return Optional.of(sidecar.post(path, ""))
          .filter(SidecarClient.Answer::isOk)
          .map(SidecarClient.Answer::text);
    } catch (IOException loggedByTheReporter) {
      return Optional.empty();
    }
  }

  /** The reader of the StatefulSet's {@link BackupRequest}. Used by one thread. */
  private static final class BackupRequests {

    private final Optional<SidecarClient> sidecar;
    private String text = "";

    /**
     * @param sidecar empty if it does not listen
     */
    BackupRequests(Optional<SidecarClient> sidecar) {
      this.sidecar = sidecar;
    }

    /**
     * The requested time; empty without a request. While the sidecar is silent, the last one holds.
     */
    Optional<Instant> get() {
      String now = sidecar.flatMap(it -> ask(it, SidecarPaths.COPY_ORDER)).orElse(text);
      Optional<Instant> order = BackupRequest.parse(now);
      if (order.isEmpty() && !now.isEmpty() && !now.equals(text)) {
        LOG.warn(
            "The annotation {} is ignored: write a time such as 2026-12-17T14:03:07Z",
            Annotations.BACKUP_REQUEST);
      }
      text = now;
      return order;
    }
  }
}
