package io.setkeeper.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.TransactionOptions;
import com.mongodb.WriteConcern;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.backup.mongod.BackedUpMongod;
import io.setkeeper.backup.mongod.CloneMongod;
import io.setkeeper.backup.mongod.Supervision;
import io.setkeeper.backup.mongod.Versions;
import io.setkeeper.backup.oplog.SegmentParts;
import io.setkeeper.backup.restore.FetchedBackup;
import io.setkeeper.backup.restore.RestoreSpace;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.history.RecoveryPlan;
import io.setkeeper.repository.history.RestoreRates;
import io.setkeeper.repository.history.Verification;
import io.setkeeper.repository.restic.Contents;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.testkit.ArchiveDamage;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.bson.BsonDocument;
import org.bson.BsonTimestamp;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Base backups with a short oplog, and their restore test. */
@Needs({Need.MONGOD, Need.RESTIC})
@Timeout(300)
class RestoreVerifierIT {
  private static final long MEGABYTE = 1024 * 1024;
  private static final String HOLD = "holdStableTimestampAtSpecificTimestamp";

  @TempDir private Path directory = Path.of("");

  private BaseBackup saveShort(BackedUpMongod set, Path files) throws Exception {
    OpTime at = set.copyTo(files);
    new BaseBackupTrim(Need.MONGOD.program(), files).trim();
    return set.repository().save(files, BackedUpMongod.SET, at, Optional.empty());
  }

  private String verify(BackedUpMongod set, BaseBackup copy, Path files) throws Exception {
    return verify(set, copy, files, Need.MONGOD.program());
  }

  private String verify(BackedUpMongod set, BaseBackup copy, Path files, Path mongod)
      throws Exception {
    return verified(set, copy, files, mongod).backups().lastRestoreTest().orElseThrow().fault();
  }

  private BackupCatalog verified(BackedUpMongod set, BaseBackup copy, Path files, Path mongod)
      throws Exception {
    BackupCatalog catalog = new BackupCatalog(_ -> {});
    catalog.begin(set.repository().list(), Optional.of(BackedUpMongod.SET));
    new RestoreVerifier(
            mongod,
            set.repository(),
            catalog,
            directory.resolve("proof"),
            directory.toFile()::getTotalSpace)
        .verify(copy, files);
    return catalog;
  }

  @Test
  @Tag("long")
  void theRestoreTestIsAnnouncedOnlyIfItRuns() throws Exception {
    Path files = directory.resolve("copy");
    Path mongod = Need.MONGOD.program();
    try (BackedUpMongod set = new BackedUpMongod(directory)) {
      var _ = set.insert("shop", "orders", "{_id: 1}");
      BaseBackup first = saveShort(set, files);
      assertThat(verified(set, first, files, mongod).state().progress().step()).isEmpty();

      var _ = set.insert("shop", "orders", "{_id: 2}");
      BaseBackup second = saveShort(set, files);
      set.archive(first.at(), second.at());
      assertThat(verified(set, second, files, mongod).state().progress().step())
          .isEqualTo("Running the restore test");
    }
  }

  /** Leaves 30 MB in the oplog, and nothing in the data. */
  private static OpTime churn(BackedUpMongod set) {
    byte[] noise = new byte[(int) MEGABYTE];
    Random random = new Random(1);
    for (int i = 0; i < 30; i++) {
      random.nextBytes(noise);
      Document note = new Document("appendOplogNote", 1).append("data", new Document("b", noise));
      var _ = set.client().getDatabase("admin").runCommand(note);
    }
    return set.insert("shop", "ticks", "{}");
  }

  @Test
  @Tag("long")
  void neitherACopyNorARestoredVolumeKeepsTheOplogAndTheSpaceIsKnownBefore() throws Exception {
    Path files = directory.resolve("copy");
    Path volume = directory.resolve("volume");
    try (BackedUpMongod set = new BackedUpMongod(directory)) {
      var _ = churn(set);
      BaseBackup copy = saveShort(set, files);
      long bytes = DiskSpace.used(files);
      assertThat(bytes < 15 * MEGABYTE).as("%d bytes", bytes).isEqualTo(isTrimmed());
      var _ = churn(set);
      OpTime last = set.insert("shop", "orders", "{_id: 'archived'}");
      set.archive(copy.at(), last);

      Repository repository = set.repository();
      Backups backups = repository.list();
      assertThat(repository.contents().recordedSizes(Set.of(copy.id())))
          .containsEntry(copy.id(), bytes);
      assertThat(RestoreSpace.obstacle(repository, backups, bytes + 240 * MEGABYTE, directory))
          .isEmpty();
      assertThat(
              RestoreSpace.obstacle(repository, backups, bytes + 225 * MEGABYTE, directory)
                  .orElseThrow())
          .contains("(31 MB of it for the oplog), and a member's volume has");
      FetchedBackup parts =
          new FetchedBackup(repository, backups.plans(last.seconds()).getFirst(), directory);
      DiskSpace small = new DiskSpace(files, OptionalLong.of(400 * MEGABYTE), false);
      assertThatThrownBy(() -> RestoreSpace.check(parts, small, files, files))
          .hasMessageContaining("31 MB for the oplog since");

      set.restore(last, volume);

      long restored = DiskSpace.used(volume) - DiskSpace.used(volume.resolve("journal"));
      assertThat(restored < 30 * MEGABYTE).as("%d bytes", restored).isEqualTo(isTrimmed());
      assertThat(BackedUpMongod.orders(volume)).containsExactly("archived");
    }
  }

  @Test
  @Tag("long")
  void preparedTransactionsAnIndexBuildAndExpiredPreImagesLeaveTheRestoreTestGreen()
      throws Exception {
    Path files = directory.resolve("second");
    try (BackedUpMongod set = new BackedUpMongod(directory)) {
      MongoDatabase shop = set.client().getDatabase("shop");
      MongoDatabase admin = set.client().getDatabase("admin");
      run(shop, "{create: 'carts', changeStreamPreAndPostImages: {enabled: true}}");
      run(shop, "{create: 'prices', timeseries: {timeField: 'at', metaField: 'item'}}");
      var _ = set.insert("shop", "prices", "{at: {$date: 1}, item: 'tea'}");
      var _ = set.insert("shop", "orders", "{_id: 'plain'}");
      var _ = set.insert("shop", "carts", "{_id: 1}");
      run(shop, "{update: 'carts', updates: [{q: {}, u: {$set: {full: true}}}]}");
      Runnable commit = set.prepare("committed later");
      var _ = set.insert("shop", "items", "{name: 'tea'}");
      run(admin, "{configureFailPoint: 'hangAfterIndexBuildFirstDrain', mode: 'alwaysOn'}");
      var _ =
          CompletableFuture.runAsync(
              () -> run(shop, "{createIndexes: 'items', indexes: [{key: {name: 1}, name: 'n'}]}"));
      Awaitility.await().until(() -> count(set, "system.indexBuilds") == 1);
      var _ = set.insert("shop", "ticks", "{}");
      BaseBackup first = saveShort(set, directory.resolve("first"));

      run(admin, "{configureFailPoint: 'hangAfterIndexBuildFirstDrain', mode: 'off'}");
      commit.run();
      run(shop, "{createIndexes: 'prices', indexes: [{key: {item: -1}, name: 'i'}]}");
      run(
          admin,
          "{setClusterParameter: {changeStreamOptions: {preAndPostImages: {expireAfterSeconds:"
              + " 1}}}}");
      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> count(set, "system.preimages") == 0);
      var _ = set.prepare("never decided");
      BaseBackup second = saveShort(set, files);
      set.archive(first.at(), second.at());

      assertThat(verify(set, second, files)).isEmpty();
      assertThat(files).isEmptyDirectory();
      set.restore(second.at(), directory.resolve("volume"));
      assertThat(BackedUpMongod.orders(directory.resolve("volume")))
          .containsExactlyInAnyOrder("plain", "committed later");
      assertThat(storedCounts(directory.resolve("volume"), "orders")).containsExactly(2L);
    }
  }

  @Test
  @Tag("long")
  void aStoredBackupPassesOnlyIfItFollowsFromThePreviousOneAndTheOplog() throws Exception {
    try (BackedUpMongod set = new BackedUpMongod(directory)) {
      Path old = directory.resolve("first");
      BaseBackup first = saveShort(set, old);
      var _ = set.insert("shop", "orders", "{_id: 'one'}");
      BaseBackup second = saveShort(set, directory.resolve("second"));
      OpTime last = set.insert("shop", "orders", "{_id: 'two'}");
      set.archive(first.at(), last);
      Repository repository = set.repository();
      StoredRestoreTest test =
          new StoredRestoreTest(Need.MONGOD.program(), repository, directory.resolve("test"));

      test.run(repository.list(), second);
      assertThat(repository.list().lastRestoreTest().orElseThrow().fault()).isEmpty();

      BaseBackup forged = repository.save(old, BackedUpMongod.SET, last, Optional.empty());
      test.run(repository.list(), forged);
      assertThat(repository.list().lastRestoreTest().orElseThrow().fault()).isNotEmpty();
      assertThat(repository.list().copies()).contains(forged);
    }
  }

  @Test
  @Tag("long")
  void aDamagedIndexFailsTheTestAndOnlyAPassedBackupIsRestoredWithoutValidation() throws Exception {
    Path files = directory.resolve("copy");
    try (BackedUpMongod set = new BackedUpMongod(directory)) {
      MongoDatabase admin = set.client().getDatabase("admin");
      MongoDatabase shop = set.client().getDatabase("shop");
      run(shop, "{createIndexes: 'items', indexes: [{key: {name: 1}, name: 'name'}]}");
      run(shop, "{create: 'readings', timeseries: {timeField: 'at'}}");
      run(shop, "{insert: 'readings', documents: [{at: {$date: '2026-01-01T00:00:00Z'}}]}");
      var _ = set.insert("shop", "orders", "{_id: 'copied'}");
      run(admin, "{configureFailPoint: 'skipIndexNewRecords', mode: 'alwaysOn'}");
      var _ = set.insert("shop", "items", "{name: 'tea'}");
      run(admin, "{configureFailPoint: 'skipIndexNewRecords', mode: 'off'}");
      var _ = set.insert("shop", "carts", "{_id: 'copied'}");
      BaseBackup copy = saveShort(set, files);
      try (ClientSession session = set.client().startSession()) {
        session.withTransaction(
            () -> shop.getCollection("carts").insertOne(session, new Document()));
      }
      OpTime last = set.insert("shop", "orders", "{_id: 'replayed'}");
      set.archive(copy.at(), last);

      assertThat(verify(set, copy, files)).isEqualTo("shop.items is damaged");
      assertThatThrownBy(() -> set.restore(last, directory.resolve("refused")))
          .hasMessageContaining("shop.items is damaged");

      // That this restore succeeds shows that it relies on the result.
      RestoreTestResult passed = new RestoreTestResult(Instant.now(), Duration.ZERO, "");
      var _ =
          set.repository()
              .save(
                  new Verification(
                      "", copy.set(), passed, RestoreRates.UNMEASURED, copy.at().seconds()));
      Path volume = directory.resolve("volume");
      set.restore(last, volume);
      assertThat(storedCounts(volume, "orders", "carts", "items")).containsExactly(2L, 2L, 1L);
    }
  }

  @Test
  @Tag("long")
  void aTestThatHasKeptTheEarlierBaseBackupDoesNotDownloadItAgain() throws Exception {
    try (BackedUpMongod set = new BackedUpMongod(directory)) {
      BaseBackup first = set.saveCopy();
      var _ = set.insert("shop", "orders", "{_id: 'one'}");
      BaseBackup second = saveShort(set, directory.resolve("second"));
      var _ = set.insert("shop", "orders", "{_id: 'two'}");
      BaseBackup third = saveShort(set, directory.resolve("third"));
      set.archive(first.at(), third.at());
      Repository repository = set.repository();
      Path kept = directory.resolve("kept");
      StoredRestoreTest test =
          new StoredRestoreTest(
              Need.MONGOD.program(),
              repository,
              directory.resolve("test"),
              Long.MAX_VALUE,
              Optional.of(kept));

      test.run(repository.list(), second);
      assertThat(repository.list().dueRestoreTest(BackedUpMongod.SET, Optional.empty()))
          .as("the test of the newest base backup")
          .isPresent();

      Backups listed = repository.list();
      Path marker = kept.resolve("set-" + BackedUpMongod.SET).resolve(second.id());
      assertThat(marker).isNotEmptyDirectory();
      test.run(listed, third);

      Backups after = repository.list();
      assertThat(after.restoreTests()).hasSize(2).allMatch(it -> it.result().fault().isEmpty());
      assertThat(after.dueRestoreTest(BackedUpMongod.SET, Optional.empty())).isEmpty();
      assertThat(marker).as("the kept files, which the test has used up").doesNotExist();
      assertThat(marker.resolveSibling(third.id())).isNotEmptyDirectory();
    }
  }

  @Test
  @Tag("long")
  void aBackupOfFormat1WithItsWholeOplogAndWithoutASizeIsVerified() throws Exception {
    Path files = directory.resolve("second");
    try (BackedUpMongod set = new BackedUpMongod(directory)) {
      BaseBackup first = set.saveCopy();
      Contents contents = set.repository().contents();
      set.forgetSizes(contents.recordedSizes(Set.of(first.id())).values());
      assertThat(contents.recordedSizes(Set.of(set.repository().list().copies().getFirst().id())))
          .isEmpty();
      var _ = set.insert("shop", "orders", "{_id: 'one'}");
      BaseBackup second = saveShort(set, files);
      set.archive(first.at(), second.at());

      assertThat(verify(set, second, files)).isEmpty();
    }
  }

  @Test
  @Tag("long")
  void thePodOfASnapshotSavesAShortOplogAndVerifiesItOnItsVolume() throws Exception {
    Path volume = directory.resolve("snapshot");
    try (BackedUpMongod set = new BackedUpMongod(directory)) {
      BaseBackup first = set.saveCopy();
      var _ = churn(set);
      OpTime at = set.copyTo(volume);
      set.archive(first.at(), at);

      new SnapshotJob(BackedUpMongod.SET, at, Optional.empty(), 1024 * MEGABYTE)
          .run(set.settings(volume), directory.resolve("work"));

      Backups backups = set.repository().list();
      assertThat(backups.lastRestoreTest().orElseThrow().fault()).isEmpty();
      long bytes =
          SegmentParts.bytes(set.repository().contents().files(backups.copies().getLast().id()));
      assertThat(bytes < 15 * MEGABYTE).as("%d bytes", bytes).isEqualTo(isTrimmed());
    }
  }

  @Test
  @Tag("long")
  void thePodOfASnapshotOnlySavesItIfTheRestoreTestIsOff() throws Exception {
    Path volume = directory.resolve("snapshot");
    try (BackedUpMongod set = new BackedUpMongod(directory)) {
      BaseBackup first = set.saveCopy();
      var _ = set.insert("shop", "orders", "{_id: 'one'}");
      OpTime at = set.copyTo(volume);
      set.archive(first.at(), at);
      Map<String, String> variables = new HashMap<>(set.settings(volume).environment());
      variables.put("SETKEEPER_BACKUP_RESTORE_TEST", "false");

      new SnapshotJob(BackedUpMongod.SET, at, Optional.empty(), 1024 * MEGABYTE)
          .run(new BackupSettings(variables), directory.resolve("work"));

      Backups backups = set.repository().list();
      assertThat(backups.copies()).extracting(BaseBackup::at).containsExactly(first.at(), at);
      assertThat(backups.restoreTests()).isEmpty();
    }
  }

  @Test
  void aWriteThatTheOplogLacksFailsTheRestoreTest() throws Exception {
    Path files = directory.resolve("second");
    try (BackedUpMongod set = new BackedUpMongod(directory)) {
      var _ = set.insert("shop", "orders", "{_id: 'one'}");
      BaseBackup first = set.saveCopy();
      var _ = set.insert("shop", "ticks", "{}");
      BaseBackup second = saveShort(set, files);
      set.archive(first.at(), second.at());
      BackedUpMongod.dropOrders(files);

      assertThat(verify(set, second, files)).isEqualTo("shop.orders differ");
    }
  }

  @Test
  @Tag("long")
  void writesAfterTheCheckpointSurviveTheTrimEvenInTheMiddleOfATransaction() throws Exception {
    Path files = directory.resolve("copy");
    Path volume = directory.resolve("volume");
    try (BackedUpMongod set = new BackedUpMongod(directory)) {
      MongoDatabase admin = set.client().getDatabase("admin");
      MongoCollection<Document> orders =
          set.client()
              .getDatabase("shop")
              .getCollection("orders")
              .withWriteConcern(WriteConcern.W1);
      OpTime before = set.insert("shop", "orders", "{_id: 'before'}");
      BsonTimestamp first = new BsonTimestamp((int) before.seconds(), (int) before.increment());
      holdCheckpoint(admin, first);
      try (ClientSession session = set.client().startSession()) {
        session.startTransaction(
            TransactionOptions.builder().writeConcern(WriteConcern.W1).build());
        Stream.of("a", "b", "c").forEach(id -> orders.insertOne(session, new Document("_id", id)));
        session.commitTransaction();
      }
      orders.insertOne(new Document("_id", "after"));
      BsonDocument second =
          set.client()
              .getDatabase("local")
              .getCollection("oplog.rs", BsonDocument.class)
              .find(Filters.eq("o.applyOps.o._id", "b"))
              .into(new ArrayList<>())
              .getFirst();
      holdCheckpoint(admin, second.getTimestamp("ts"));
      orders.insertOne(new Document("_id", "last"));
      BaseBackup copy = saveShort(set, files);
      run(admin, "{configureFailPoint: '%s', mode: 'off'}".formatted(HOLD));
      set.archive(copy.at(), copy.at());

      set.restore(copy.at(), volume);

      assertThat(BackedUpMongod.orders(files)).as("at the checkpoint").containsExactly("before");
      assertThat(BackedUpMongod.orders(volume))
          .containsExactlyInAnyOrder("before", "a", "b", "c", "after", "last");
      assertThat(BackedUpMongod.hasEntryBefore(files, first)).isNotEqualTo(isTrimmed());
    }
  }

  @Test
  @Tag("long")
  void aSegmentThatWasReplacedWhileTheBackupWasFetchedIsReadFromItsSuccessor() throws Exception {
    try (BackedUpMongod set = new BackedUpMongod(directory)) {
      BaseBackup copy = set.saveCopy();
      OpTime wanted = set.insert("shop", "orders", "{_id: 'wanted'}");
      set.archive(copy.at(), wanted);
      RecoveryPlan plan = set.repository().list().plan(copy, Limit.at(wanted)).orElseThrow();
      FetchedBackup parts = new FetchedBackup(set.repository(), plan, directory.resolve("oplog"));
      set.archive(copy.at(), set.insert("shop", "ticks", "{}"));
      set.repository().delete(List.of(plan.segments().getLast().id()));

      assertThat(parts.read(copy.at(), _ -> {})).isEqualTo(wanted);
    }
  }

  @Test
  @Tag("long")
  void laterRestoreTestsFailForAsLongAsDamageBlocksSecondsThatAreOffered() throws Exception {
    try (BackedUpMongod set = new BackedUpMongod(directory)) {
      BaseBackup first = set.saveCopy();

      set.archive(first.at(), first.at());
      ArchiveDamage damage = new ArchiveDamage(directory.resolve("repository"));
      Files.writeString(damage.repository().resolve("password"), "secret");
      var _ = damage.changeOneByteOfACopy();
      ArchiveDamage.Change inOplog = damage.changeOneByte();
      assertThat(nextRestoreTest(set)).isNotEmpty();

      assertThat(nextRestoreTest(set)).startsWith("the archived oplog").endsWith("is identical");

      inOplog.flip();
      assertThat(nextRestoreTest(set)).startsWith("the base backup of " + first.at().words());

      set.repository().delete(List.of(first.id()));
      assertThat(nextRestoreTest(set)).isEmpty();
    }
  }

  @Test
  @Tag("long")
  void aFailedFastReplayIsRepeatedConservativelyAndItsRateIsSaved() throws Exception {
    Path mongod = directory.resolve("failing-mongod");
    Files.writeString(
        mongod,
        """
        #!/bin/sh
        case "$*" in *startupRecoveryForRestore*) touch "$0.failed"; exit 14;; esac
        exec '%s' "$@"
        """
            .formatted(Need.MONGOD.program()));
    assertThat(mongod.toFile().setExecutable(true)).isTrue();
    Path files = directory.resolve("second");
    try (BackedUpMongod set = new BackedUpMongod(directory)) {
      BaseBackup first = set.saveCopy();
      MongoDatabase shop = set.client().getDatabase("shop");
      shop.getCollection("orders")
          .insertMany(Stream.generate(Document::new).limit(10_000).toList());
      run(shop, "{update: 'orders', updates: [{q: {}, u: {$set: {paid: true}}, multi: true}]}");
      BaseBackup second = saveShort(set, files);
      set.archive(first.at(), second.at());

      assertThat(verify(set, second, files, mongod)).isEmpty();

      assertThat(directory.resolve("failing-mongod.failed")).exists();
      assertThat(set.repository().list().rates().workPerSecond()).isPositive();
    }
  }

  private String nextRestoreTest(BackedUpMongod set) throws Exception {
    Path files = directory.resolve("next");
    var _ = set.insert("shop", "ticks", "{}");
    BaseBackup copy = saveShort(set, files);
    set.archive(set.repository().list().archived(BackedUpMongod.SET).orElseThrow(), copy.at());
    return verify(set, copy, files);
  }

  private static List<Long> storedCounts(Path volume, String... collections) throws Exception {
    try (CloneMongod alone =
        CloneMongod.alone(Need.MONGOD.program(), volume, Supervision.logging())) {
      MongoDatabase shop = alone.client().getDatabase("shop");
      return List.of(collections).stream()
          .map(it -> shop.getCollection(it).estimatedDocumentCount())
          .toList();
    }
  }

  private static void holdCheckpoint(MongoDatabase admin, BsonTimestamp at) {
    var _ =
        admin.runCommand(
            new Document("configureFailPoint", HOLD)
                .append("mode", "alwaysOn")
                .append("data", new Document("timestamp", at)));
  }

  /** Base backups of 5.0 keep their oplog. */
  private static boolean isTrimmed() {
    return Versions.release(Need.MONGOD.program()).orElseThrow().isSince(6, 0);
  }

  private static long count(BackedUpMongod set, String notes) {
    return set.client().getDatabase("config").getCollection(notes).countDocuments();
  }

  private static void run(MongoDatabase database, String command) {
    var _ = database.runCommand(BsonDocument.parse(command));
  }
}
