package io.setkeeper.backup.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoCollection;
import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.backup.mongod.BackedUpMongod;
import io.setkeeper.backup.mongod.BareServer;
import io.setkeeper.backup.mongod.ShortOplog;
import io.setkeeper.backup.mongod.Supervision;
import io.setkeeper.backup.mongod.Versions;
import io.setkeeper.backup.oplog.Entries;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.SeedRequests;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.RestoreRates;
import io.setkeeper.repository.history.Verification;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.system.FileTree;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonTimestamp;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * A member joins a real primary from a real repository. The test answers in place of the sidecar.
 */
@Needs({Need.MONGOD, Need.RESTIC})
@Timeout(400)
class SeedJobIT {
  private static final String INDEX_FAIL_POINT = "hangAfterStartingIndexBuildUnlocked";
  private static final String[] OPTIONS = {
    "--wiredTigerCollectionBlockCompressor=zstd",
    "--wiredTigerJournalCompressor=zlib",
    "--wiredTigerIndexPrefixCompression=false"
  };

  private final Path directory;
  private final Path volume;
  private final int port = ClosedPort.free();
  private final HostPort self = new HostPort("127.0.0.1", ClosedPort.free());
  private final Map<String, String> variables = new HashMap<>();
  private final BareServer primary;
  private final Repository repository;
  private String set = "";

  /** What the sidecar says about the member's options. The primary's supply the others. */
  private String declared = "";

  private OpTime archived = OpTime.NONE;

  SeedJobIT(@TempDir Path directory) throws IOException {
    this.directory = directory;
    volume = directory.resolve("new/rs0");
    variables.put("PATH", System.getenv("PATH"));
    variables.put("RESTIC_REPOSITORY", directory.resolve("repository").toString());
    variables.put("RESTIC_PASSWORD", "secret");
    variables.put("HOSTNAME", "mongo-1");
    variables.put("SETKEEPER_SEED_UID", "uid");
    variables.put(
        "SETKEEPER_KEY_FILE",
        Files.writeString(directory.resolve("key"), BareServer.KEY).toString());
    variables.put(BackupSettings.OF, "shop/mongo");
    variables.put(BackupSettings.DATA, volume.toString());
    variables.put(BackupSettings.PROGRAM, Need.MONGOD.program().toString());
    variables.put(BackupSettings.ALL_MEMBERS_FROM, "0");
    repository = new Repository(Map.copyOf(variables), "shop/mongo", directory.resolve("restic"));
    primary = BareServer.mongod(Need.MONGOD.program(), directory.resolve("rs0"), port, OPTIONS);
  }

  @BeforeEach
  void takeATestedBaseBackup() throws Exception {
    repository.create();
    primary.initiate();
    set = config().getDocument("settings").getObjectId("replicaSetId").getValue().toHexString();
    primary.run("{createUser: 'app', pwd: 'old', roles: []}");
    order(1);
    var _ = primary.ask("shop", "{create: 'readings', timeseries: {timeField: 'at'}}");
    String own = "storageEngine: {wiredTiger: {configString: 'block_compressor=zlib'}}";
    var _ = primary.ask("shop", "{create: 'archive', %s}".formatted(own));
    var _ =
        primary.ask(
            "shop",
            "{createIndexes: 'orders', indexes: [{key: {at: 1}, name: 'at', %s}]}".formatted(own));
    Path files = directory.resolve("copy");
    archived = primary.copyTo(files);
    Files.createDirectory(files.resolve("rollback"));
    var _ = repository.save(files, set, archived, Versions.features(primary.client()));
    var _ =
        repository.save(
            new Verification(
                "",
                set,
                new RestoreTestResult(Instant.now(), Duration.ZERO, ""),
                RestoreRates.UNMEASURED,
                archived.seconds()));
  }

  @AfterEach
  void stop() {
    primary.close();
  }

  @Test
  void theMemberHasTheDataTheOptionsAndTheRotatedPasswordButNotTheIdentityOfTheBackup()
      throws Exception {
    declared = "declaredOplogSize=991";
    var _ = primary.ask("shop", "{create: 'invoices'}");
    order(1);
    primary.run("{updateUser: 'app', pwd: 'new'}");
    archive();
    order(1);

    assertThat(seed(_ -> {})).startsWith("Seeded from the backup");

    assertThat(volume.toFile().list()).doesNotContain("rollback", DataFiles.SEED);
    try (BareServer member = start()) {
      assertThat(local(member, "system.replset")).isEqualTo(local(primary, "system.replset"));
      assertThat(local(member, "replset.election").get("term"))
          .isEqualTo(local(primary, "replset.election").get("term"));
      add();
      member.assertFollows(primary);
      assertThat(local(member, "replset.initialSyncId"))
          .isNotEqualTo(local(primary, "replset.initialSyncId"));
      assertThat(orders(member).estimatedDocumentCount()).isEqualTo(3);
      assertThat(member.settings("shop", "invoices")).contains("block_compressor=zstd");
      assertThat(member.ask("shop", "{collStats: 'invoices'}").toJson())
          .doesNotContain("prefix_compression=true");
      assertThat(member.oplogLimit()).isEqualTo(991);
    }
  }

  @Test
  @Tag("long")
  void theOplogOfATrimmedBackupGetsTheCompressorAndALimitThatFitsTheVolume() throws Exception {
    primary.run("{replSetResizeOplog: 1, size: 1000000000}");
    Path files = directory.resolve("trimmed");
    archived = primary.copyTo(files);
    new ShortOplog(Need.MONGOD.program(), files, Supervision.logging()).make();
    var _ = repository.save(files, set, archived, Versions.features(primary.client()));
    declared = "complete\n" + String.join("\n", OPTIONS);

    assertThat(seed(_ -> {})).startsWith("Seeded from the backup");

    try (BareServer member = start()) {
      add();
      member.assertFollows(primary);
      assertThat(member.settings("local", "oplog.rs")).contains("block_compressor=zstd");
      assertThat(member.oplogLimit()).isBetween(990L, 50L * 1024);
    }
  }

  @Test
  @Tag("long")
  @Needs({Need.MONGOD, Need.RESTIC, Need.ROOT})
  void rootGivesAllFilesToTheUserOfMongod() throws Exception {
    variables.put(BackupSettings.DATA_OWNER, "nobody");

    assertThat(seed(_ -> {})).startsWith("Seeded from the backup");

    assertThat(BackedUpMongod.owners(volume)).containsOnly("nobody");
  }

  @Test
  @Tag("long")
  void optionsThatTheFilesCantGetMeanAnInitialSync() throws Exception {
    String mismatch = "the base backup does not match mongod's options: ";
    Map<String, String> reasons =
        Map.of(
            "complete",
            mismatch + "shop.orders has block_compressor=zstd instead of snappy",
            "--wiredTigerIndexPrefixCompression=true",
            mismatch + "the index _id_ of shop.orders has prefix_compression=false instead of true",
            "--wiredTigerCollectionConfigString=split_pct=80",
            mismatch + "shop.orders has split_pct=90 instead of 80",
            "--oplogSize=50",
            "the base backup's oplog can't be resized to --oplogSize=50",
            "--directoryperdb=",
            "its mongod can't open a base backup with the option --directoryperdb");
    for (Map.Entry<String, String> each : reasons.entrySet()) {
      declared = each.getKey();
      assertLeftEmpty(seed(_ -> {}), each.getValue());
    }
  }

  @Test
  @Tag("long")
  void anOplogThatRollsOverMeanwhileIsBridgedByTheArchive() throws Exception {
    order(1);
    archive();
    OpTime firstRound = archived;

    String result =
        seed(
            once(
                "checking the collections",
                () -> {
                  Awaitility.await()
                      .atMost(Duration.ofMinutes(1))
                      .until(() -> {
                        IntStream.range(0, 40).forEach(_ -> order(1 << 20));
                        archive();
                        primary.run("{fsync: 1}");
                        return Entries.position(local(primary, "oplog.rs")).compareTo(firstRound)
                            > 0;
                      });
                  primary.run("{replSetResizeOplog: 1, size: 20000}");
                }));

    assertThat(result).startsWith("Seeded from the backup");
    try (BareServer member = start()) {
      add();
      member.assertFollows(primary);
    }
  }

  @Test
  @Tag("long")
  void writesThatAPromotionHasLostAreNotSeeded() throws Exception {
    OpTime lost = new OpTime(archived.term(), primary.newest().seconds(), 1_000);
    var _ =
        repository.save(directory.resolve("copy"), set, lost, Versions.features(primary.client()));

    assertLeftEmpty(seed(_ -> {}), "the primary's oplog does not continue the backups");
  }

  @Test
  @Tag("long")
  void completeFilesAreDiscardedIfThePrimaryIsLostMeanwhile() throws Exception {
    assertLeftEmpty(
        seed(once("comparing the files", () -> primary.run("{replSetStepDown: 600, force: true}"))),
        "the set has no primary");
  }

  @Test
  @Tag("long")
  void aDamagedOrMissingRepositoryMeansAnInitialSync() throws Exception {
    assertLeftEmpty(
        seed(once("fetching", () -> FileTree.delete(directory.resolve("repository/data")))),
        "seeding has failed: the base backup");

    FileTree.delete(directory.resolve("repository"));
    assertLeftEmpty(seed(_ -> {}), "seeding has failed");
  }

  @Test
  @Tag("long")
  void anArchiveThatHasStoppedMeansAnInitialSync() throws Exception {
    advanceClusterTime(Duration.ofMinutes(16));

    assertLeftEmpty(seed(_ -> {}), "the oplog archive has stopped");
  }

  @Test
  @Tag("long")
  void anIndexBuildInProgressMeansAnInitialSync() throws Exception {
    beginIndexBuild();

    assertLeftEmpty(seed(_ -> {}), "an index build is in progress");
  }

  @Test
  @Tag("long")
  void anIndexBuildThatBeginsMeanwhileMeansAnInitialSync() throws Exception {
    String result =
        seed(
            once(
                "fetching",
                () -> {
                  beginIndexBuild();
                  archive();
                }));

    assertLeftEmpty(result, "an index build was in progress");
  }

  /** The build waits at the fail point, and fails when the test stops the mongod. */
  private void beginIndexBuild() {
    primary.run("{configureFailPoint: '%s', mode: 'alwaysOn'}".formatted(INDEX_FAIL_POINT));
    Thread.startVirtualThread(
        new FutureTask<>(() -> orders(primary).createIndex(new Document("note", 1))));
    primary.run(
        "{waitForFailPoint: '%s', timesEntered: 1, maxTimeMS: 60000}".formatted(INDEX_FAIL_POINT));
  }

  /** Writes an order with a later time. The user {@code __system} needs no valid signature. */
  private void advanceClusterTime(Duration by) {
    try (ClientSession session = primary.client().startSession()) {
      orders(primary).insertOne(session, new Document());
      int later = Math.toIntExact(primary.newest().seconds() + by.toSeconds());
      session.advanceClusterTime(
          session.getClusterTime().clone().append("clusterTime", new BsonTimestamp(later, 1)));
      orders(primary).insertOne(session, new Document());
    }
  }

  private void assertLeftEmpty(String result, String reason) {
    assertThat(result).contains("initial sync, because " + reason);
    assertThat(volume).isEmptyDirectory();
  }

  private static Consumer<String> once(String step, Executable action) {
    AtomicBoolean done = new AtomicBoolean();
    return line -> {
      if (line.contains(step) && !done.getAndSet(true)) {
        assertDoesNotThrow(action);
      }
    };
  }

  private String seed(Consumer<String> out) throws Exception {
    var _ =
        primary.ask(
            "local",
            "{insert: '%s', documents: [{_id: 'mongo-1', uid: 'uid', host: '%s', options: '%s'}]}"
                .formatted(SeedRequests.COLLECTION, self, declared));
    return new SeedJob(
            new BackupSettings(variables), Files.createTempDirectory(directory, "work"), out)
        .seed(() -> List.of(new HostPort("127.0.0.1", port)))
        .line();
  }

  private void archive() throws Exception {
    archived = primary.archive(repository, set, archived, primary.newest().seconds());
  }

  private void order(int bytes) {
    orders(primary).insertOne(new Document("note", "x".repeat(bytes)));
  }

  private static MongoCollection<Document> orders(BareServer server) {
    return server.client().getDatabase("shop").getCollection("orders");
  }

  private static BsonDocument local(BareServer server, String name) {
    return Objects.requireNonNull(
        server
            .client()
            .getDatabase("local")
            .getCollection(name, BsonDocument.class)
            .find()
            .first());
  }

  private BsonDocument config() {
    return primary.ask("admin", "{replSetGetConfig: 1}").getDocument("config");
  }

  private void add() {
    BsonDocument config = config().append("version", new BsonInt32(10));
    config
        .getArray("members")
        .add(BsonDocument.parse("{_id: 1, host: '%s', votes: 0, priority: 0}".formatted(self)));
    primary.run(new BsonDocument("replSetReconfig", config).toJson());
  }

  private BareServer start() throws IOException {
    return BareServer.mongod(Need.MONGOD.program(), volume, self.port(), OPTIONS);
  }
}
