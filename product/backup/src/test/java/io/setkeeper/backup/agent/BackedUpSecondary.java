package io.setkeeper.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.backup.mongod.CloneMongod;
import io.setkeeper.backup.mongod.Fingerprint;
import io.setkeeper.backup.mongod.IndexBuilds;
import io.setkeeper.backup.mongod.ReplayMode;
import io.setkeeper.backup.mongod.Restoration;
import io.setkeeper.backup.oplog.OplogTail;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.BareMongod;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.bson.BsonDocument;

/**
 * A real primary and a secondary without a vote, with the parts of the secondary's backup process.
 */
final class BackedUpSecondary implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final Path directory;
  private final int port = ClosedPort.free();
  private final BackupSettings settings;
  private final Repository repository;
  private final Background primaryProcess;
  private final MongoClient primary;
  private final MongoClient secondary = connect(port);
  private final Mongods mongods;
  private final Role role;
  private Background process;

  BackedUpSecondary(Path directory) throws IOException, InterruptedException {
    this.directory = directory;
    settings =
        new BackupSettings(
            Map.of(
                "PATH",
                System.getenv().getOrDefault("PATH", ""),
                "HOSTNAME",
                "mongo-1",
                "RESTIC_REPOSITORY",
                directory.resolve("repository").toString(),
                "RESTIC_PASSWORD",
                "secret",
                "SETKEEPER_HTTP_PORT",
                "0",
                BackupSettings.PORT,
                Integer.toString(port),
                BackupSettings.PROGRAM,
                Need.MONGOD.program().toString()));
    repository = new Repository(settings.environment(), "shop/mongo", directory.resolve("restic"));
    repository.create();
    mongods = new Mongods(settings.access(), HostPort::host, () -> {});
    role = new Role(mongods, settings, new ForeignMembers(settings));
    int primaryPort = ClosedPort.free();
    primaryProcess = start(directory.resolve("primary"), primaryPort);
    primary = connect(primaryPort);
    process = start(data(), port);
    Awaitility.await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(() -> run(secondary, "{ping: 1}"), _ -> true);
    var _ =
        run(
            primary,
            "{replSetInitiate: {_id: 'rs0', members: [{_id: 0, host: '127.0.0.1:%d'}, {_id: 1, host: '127.0.0.1:%d', votes: 0, priority: 0}]}}"
                .formatted(primaryPort, port));
    BareMongod.awaitPrimary(primary, PATIENCE);
  }

  /** Without a history window, only the checkpoint keeps the files of a dropped collection. */
  private static Background start(Path data, int port) throws IOException {
    return BareMongod.start(
        data,
        port,
        "--replSet=rs0",
        "--wiredTigerCacheSizeGB=0.25",
        "--setParameter=minSnapshotHistoryWindowInSeconds=0");
  }

  private static MongoClient connect(int port) {
    return MongoClients.create(
        "mongodb://127.0.0.1:%d/?directConnection=true&readPreference=nearest".formatted(port));
  }

  private static BsonDocument run(MongoClient mongod, String command) {
    return mongod.getDatabase("admin").runCommand(BsonDocument.parse(command), BsonDocument.class);
  }

  /** Runs a command on the secondary. */
  BsonDocument run(String command) {
    return run(secondary, command);
  }

  MongoClient primary() {
    return primary;
  }

  Repository repository() {
    return repository;
  }

  /** The directory of the secondary's files. */
  Path data() {
    return directory.resolve("secondary");
  }

  void killAndRestart() throws IOException, InterruptedException {
    Background.kill(process.process());
    var _ = process.process().waitFor();
    process = start(data(), port);
    awaitReplication();
  }

  /** Waits until the secondary has all writes so far, and may be locked. */
  void awaitReplication() {
    OpTime last = OplogTail.newestHere(primary);
    Awaitility.await()
        .atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(MongoException.class)
        .until(() ->
            role.mayBeLocked()
                && OplogTail.newest(secondary).filter(it -> it.compareTo(last) >= 0).isPresent());
  }

  /** Begins an attempt, which reports to a catalog. */
  BaseBackupAttempt attempt(BackupCatalog catalog) throws InterruptedException {
    awaitReplication();
    String set = role.duty().orElseThrow();
    catalog.begin(repository.list(), Optional.of(set));
    OplogSource source = new OplogSource(secondary, Optional::empty, List::of, _ -> primary);
    return new BaseBackupAttempt(
        set,
        settings,
        secondary,
        role,
        repository,
        catalog,
        new Archiver(
            OplogReader.of(source, role, directory.resolve("oplog")),
            role,
            new ResticStore(repository),
            catalog,
            PATIENCE,
            InstantSource.system()),
        new Retries(PATIENCE, directory.resolve("failures")));
  }

  /** Restores and validates a base backup, and returns its data. */
  Fingerprint restore(BaseBackup copy) throws InterruptedException {
    Path files = DataFiles.empty(directory.resolve("restored"));
    repository.restore(copy.id(), files);
    Restoration restoration =
        new Restoration(Need.MONGOD.program(), files, ReplayMode.CONSERVATIVE);
    try (CloneMongod mongod = restoration.recover(copy.at(), (after, _) -> after)) {
      assertThat(IndexBuilds.finish(mongod, PATIENCE, restoration.supervision())).isTrue();
      restoration.validate(mongod);
      return Fingerprint.of(mongod.client());
    }
  }

  @Override
  public void close() {
    mongods.close();
    secondary.close();
    primary.close();
    process.close();
    primaryProcess.close();
  }
}
