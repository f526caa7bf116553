package io.setkeeper.backup.mongod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.MongoNamespace;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.CreateCollectionOptions;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Indexes;
import com.mongodb.client.model.RenameCollectionOptions;
import com.mongodb.client.model.TimeSeriesOptions;
import com.mongodb.client.model.Updates;
import io.setkeeper.backup.oplog.Entries;
import io.setkeeper.backup.oplog.LaterEntries;
import io.setkeeper.backup.oplog.RestoreScope;
import io.setkeeper.core.backup.FileOptions;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.collection.CollectionSelection;
import io.setkeeper.repository.collection.DeferredIndexes;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replays of a real oplog, for all collections and for one. */
@Needs({Need.MONGOD, Need.RESTIC})
@Timeout(300)
class ReplayIT {
  private static final String WHOLE = "Using the whole base backup, because ";
  private static final TimeSeriesOptions SERIES = new TimeSeriesOptions("at");
  private static final String POINT = "{at: {$date: '2026-12-17T14:03:07Z'}}";

  private final List<String> said = new ArrayList<>();
  private final List<String> deferred = new ArrayList<>();
  @TempDir private Path directory = Path.of("");
  @AutoClose private BackedUpMongod set;
  private Path program = Need.MONGOD.program();

  @BeforeEach
  void start() throws Exception {
    set = new BackedUpMongod(directory, 3);
  }

  @Test
  @Tag("releases")
  void afterRandomWritesOneCollectionIsRestoredAsInAWholeRestore() throws Exception {
    compareRestores(1, "shop.a");

    assertThat(deferred).contains("late_text");
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(ints = {2, 3, 4})
  void soAreOtherCollectionsAfterOtherWrites(int seed) throws Exception {
    compareRestores(seed, "shop.b", "other.a");
  }

  private void compareRestores(int seed, String... collections) throws Exception {
    RandomWrites writes = new RandomWrites(set.client(), new Random(seed));
    writes.run(20);
    OpTime base = set.copyTo(directory.resolve("base"));
    writes.run(120);
    var _ = set.client().getDatabase("shop").getCollection("a").createIndex(Indexes.text("late"));
    var _ = set.insert("shop", "unselected", "{}");
    Fingerprint original = Fingerprint.of(set.client());

    assertThat(restore(base, ReplayMode.FAST, RestoreScope.ALL)).isEqualTo(original);
    for (String name : collections) {
      assertThat(restore(base, ReplayMode.FAST, only(name)).differences(original))
          .doesNotContain(name)
          .contains("shop.unselected");
    }
  }

  @Test
  @Tag("long")
  @Tag("releases")
  void anIndexBuildBesideManyWritesAndAPreparedTransactionAreReplayedOrSkipped() throws Exception {
    var _ = set.insert("shop", "orders", "{_id: 'first'}");
    OpTime base = set.copyTo(directory.resolve("base"));
    set.run("{configureFailPoint: 'hangAfterIndexBuildFirstDrain', mode: 'alwaysOn'}");
    CompletableFuture<String> build =
        CompletableFuture.supplyAsync(() -> orders().createIndex(Indexes.ascending("a")));
    Awaitility.await()
        .until(() -> oplog().countDocuments(Filters.eq("o.startIndexBuild", "orders")) > 0);
    // mongod discards the history after each batch of 5,000 operations.
    orders().insertMany(IntStream.range(0, 8_000).mapToObj(it -> new Document("a", it)).toList());
    orders().updateMany(Filters.empty(), Updates.set("a", List.of(1, 2)));
    set.run("{configureFailPoint: 'hangAfterIndexBuildFirstDrain', mode: 'off'}");
    assertThat(build.get()).isEqualTo("a_1");
    Runnable commit = set.prepare("prepared");
    orders().updateMany(Filters.eq("a", 1), Updates.set("b", 1));
    commit.run();
    Fingerprint original = Fingerprint.of(set.client());

    assertThat(restore(base, ReplayMode.FAST, RestoreScope.ALL)).isEqualTo(original);
    assertThat(restore(base, ReplayMode.FAST, only("shop.ticks")).differences(original))
        .containsExactly("shop.orders");
  }

  @Test
  @Tag("long")
  void aWriteThatIsTooLargeForTheFirstCacheIsRestoredWithALargerOne() throws Exception {
    var _ = orders().createIndex(Indexes.ascending("a"));
    OpTime base = set.copyTo(directory.resolve("base"));
    // The second attempt begins at a checkpoint that the first one has made during the replay.
    program = withScript("set -- \"$@\" --syncdelay=1");
    orders().insertMany(IntStream.range(0, 12_000).mapToObj(it -> new Document("a", it)).toList());
    orders().insertOne(new Document("a", IntStream.range(0, 250_000).boxed().toList()));

    assertThat(restore(base, ReplayMode.CONSERVATIVE, RestoreScope.ALL))
        .isEqualTo(Fingerprint.of(set.client()));
    assertThat(said).anyMatch(line -> line.endsWith("Starting again with 1024 MB"));
  }

  @Test
  @Tag("long")
  void aFastReplayDoesNotContinueAfterAWriteThatIsTooLargeForItsCache() throws Exception {
    var _ = orders().createIndex(Indexes.ascending("a"));
    OpTime base = set.copyTo(directory.resolve("base"));
    set.run("{setParameter: 1, wiredTigerEngineRuntimeConfig: 'cache_size=4G'}");
    orders().insertOne(new Document("a", IntStream.range(0, 1_200_000).boxed().toList()));

    assertThatThrownBy(() -> restore(base, ReplayMode.SMALL_CACHE, RestoreScope.ALL))
        .hasMessageContaining("too large")
        .hasCauseInstanceOf(ReplayFailure.class);
  }

  @Test
  @Tag("long")
  void aRestoreWhoseFastReplayFailsSucceedsWithAnOrdinaryOne() throws Exception {
    BaseBackup base = set.saveCopy();
    OpTime written = set.insert("shop", "orders", "{_id: 'one'}");
    set.archive(base.at(), written);
    Path failing = withScript("case \"$*\" in *startupRecoveryForRestore*) exit 14 ;; esac");

    set.restore(
        written, directory.resolve("volume"), Map.of(BackupSettings.PROGRAM, failing.toString()));

    assertThat(set.said()).anyMatch(it -> it.startsWith("Starting again with a slower replay"));
    assertThat(BackedUpMongod.orders(directory.resolve("volume"))).containsExactly("one");
  }

  @ParameterizedTest(name = "seed {0}, trimmed: {1}")
  @Tag("long")
  @Tag("releases")
  @CsvSource({"5, false", "6, true"})
  void aCollectionIsRestoredWithoutTheFilesOfTheOthers(int seed, boolean isTrimmed)
      throws Exception {
    RandomWrites writes = new RandomWrites(set.client(), new Random(seed));
    writes.run(20);
    writes.enlarge();
    for (String name : List.of("early", "late", "replaced", "dropped", "moved")) {
      writes.enlarge("shop." + name, 2);
    }
    shop().createCollection("series", new CreateCollectionOptions().timeSeriesOptions(SERIES));
    byte[] noise = RandomWrites.noise(new Random(seed), 2 << 20);
    shop().getCollection("series").insertOne(Document.parse(POINT).append("noise", noise));
    shop().createView("view", "large", List.of());
    OpTime first = insertLargeCollection();
    holdCheckpoint();
    for (String name : List.of("large", "early", "late", "a")) {
      shop().getCollection(name).updateOne(Filters.empty(), Updates.inc("changes", 1));
    }
    rename("early", "fromEarly");
    rename("moved", "replaced");
    shop().getCollection("dropped").drop();
    shop().getCollection("created").insertOne(new Document());
    saveCopy(isTrimmed);
    rename("late", "fromLate");
    shop().getCollection("series").insertOne(Document.parse(POINT));
    shop().getCollection("large").createIndex(Indexes.ascending("changes"));
    writes.run(60);
    OpTime last = set.insert("shop", "large", "{}");
    Fingerprint original = Fingerprint.of(set.client());
    set.archive(first, last);

    assertThat(fetchAndRestore(last, all("shop", "early", "late", "large")).differences(original))
        .contains("shop.large")
        .isSubsetOf("shop.large", "shop.ticks", "other.a");
    assertThat(fetchAndRestore(last, only("shop.a")).differences(original))
        .doesNotContain("shop.a");
    Fingerprint other = fetchAndRestore(last, only("other.a"));
    assertThat(other.differences(original)).doesNotContain("other.a");
    assertThat(other.collections().keySet()).isEqualTo(original.collections().keySet());
    assertThat(set.said()).noneMatch(it -> it.startsWith(WHOLE));
  }

  @Test
  @Tag("long")
  void aCollectionWhoseIndexIsBeingBuiltIsFetched() throws Exception {
    new RandomWrites(set.client(), new Random(1)).enlarge("shop.orders", 2);
    OpTime first = insertLargeCollection();
    set.run("{configureFailPoint: 'hangAfterIndexBuildFirstDrain', mode: 'alwaysOn'}");
    var _ = CompletableFuture.runAsync(() -> orders().createIndex(Indexes.ascending("a")));
    Awaitility.await()
        .until(() -> oplog().countDocuments(Filters.eq("o.startIndexBuild", "orders")) > 0);
    var _ = set.insert("shop", "wanted", "{}");
    saveCopy(false);
    set.run("{configureFailPoint: 'hangAfterIndexBuildFirstDrain', mode: 'off'}");
    Awaitility.await()
        .until(() -> oplog().countDocuments(Filters.eq("o.commitIndexBuild", "orders")) > 0);
    OpTime last = set.insert("shop", "wanted", "{}");
    set.archive(first, last);

    assertThat(fetchAndRestore(last, only("shop.wanted")).differences(Fingerprint.of(set.client())))
        .containsExactly("shop.large", "shop.ticks");
    assertThat(set.said()).noneMatch(it -> it.startsWith(WHOLE));
  }

  @ParameterizedTest
  @Tag("long")
  @CsvSource({
    "prepared, a transaction was open during the base backup",
    "unarchived, the archived oplog begins after its last checkpoint",
    "failing, the temporary mongod stopped with exit code 14"
  })
  void theWholeBaseBackupIsFetchedIfAPartMayNotDo(String trouble, String reason) throws Exception {
    var _ = set.insert("shop", "orders", "{_id: 'first'}");
    OpTime first = insertLargeCollection();
    Runnable commit = trouble.equals("prepared") ? set.prepare("prepared") : () -> {};
    holdCheckpoint();
    shop().getCollection("orders").insertOne(new Document("_id", "second"));
    OpTime copied = saveCopy(false);
    commit.run();
    OpTime last = set.insert("shop", "orders", "{_id: 'third'}");
    set.archive(trouble.equals("unarchived") ? copied : first, last);
    if (trouble.equals("failing")) {
      // The first replay is that of the partial base backup.
      String once = "mkdir '%s' && exit 14".formatted(directory.resolve("failed"));
      program = withScript("case \"$*\" in *--replSet*) %s ;; esac".formatted(once));
    }

    assertThat(fetchAndRestore(last, only("shop.orders")).differences(Fingerprint.of(set.client())))
        .containsExactly("shop.ticks");
    assertThat(set.said()).anyMatch(it -> it.startsWith(WHOLE + reason));
  }

  /** Makes the base backup large enough for a partial download, and returns the next entry. */
  private OpTime insertLargeCollection() {
    new RandomWrites(set.client(), new Random(0)).enlarge("shop.large", 66);
    return set.insert("shop", "large", "{}");
  }

  /** Until the next base backup, writes are in the oplog, but not in a checkpoint. */
  private void holdCheckpoint() {
    var _ = set.insert("shop", "ticks", "{}");
    set.run("{configureFailPoint: 'disableSnapshotting', mode: 'alwaysOn'}");
  }

  private OpTime saveCopy(boolean isTrimmed) throws Exception {
    Path files = directory.resolve("base");
    OpTime at = set.copyTo(files);
    set.run("{configureFailPoint: 'disableSnapshotting', mode: 'off'}");
    if (isTrimmed) {
      new ShortOplog(program, files, Supervision.logging()).make();
    }
    return set.repository().save(files, BackedUpMongod.SET, at, Optional.empty()).at();
  }

  private Fingerprint fetchAndRestore(OpTime to, RestoreScope scope) throws Exception {
    Path files = set.restore(to, scope, Map.of(BackupSettings.PROGRAM, program.toString()));
    if (set.said().stream().noneMatch(it -> it.startsWith(WHOLE))) {
      assertThat(files.toFile().listFiles()).allMatch(it -> it.length() < 60 << 20);
    }
    try (CloneMongod restored = CloneMongod.alone(program, files, Supervision.logging())) {
      return fingerprint(restored, scope);
    }
  }

  private void rename(String from, String to) {
    shop()
        .getCollection(from)
        .renameCollection(
            new MongoNamespace("shop", to), new RenameCollectionOptions().dropTarget(true));
  }

  /** Its writes do not wait for a checkpoint that is held. */
  private MongoDatabase shop() {
    return set.client().getDatabase("shop").withWriteConcern(WriteConcern.W1);
  }

  /** Replays the running member's oplog on a copy of the base backup, without a second attempt. */
  private Fingerprint restore(OpTime base, ReplayMode mode, RestoreScope scope) throws Exception {
    Path files = Files.createTempDirectory(directory, "restored");
    try (Stream<Path> saved = Files.list(directory.resolve("base"))) {
      for (Path file : saved.toList()) {
        Files.copy(file, files.resolve(file.getFileName()));
      }
    }
    List<RawBsonDocument> entries =
        oplog().find(Filters.gt("ts", Entries.timestamp(base))).into(new ArrayList<>());
    LaterEntries later =
        (_, to) -> {
          entries.forEach(to);
          return Entries.position(entries.getLast());
        };
    Restoration restoration =
        new Restoration(
            program, files, Supervision.telling(said::add), mode, scope, FileOptions.UNKNOWN);
    try (CloneMongod restored = restoration.recover(base, later)) {
      restoration.validate(restored);
      return fingerprint(restored, scope);
    }
  }

  private Fingerprint fingerprint(CloneMongod restored, RestoreScope scope) {
    Collections.stored(restored.client()).stream()
        .filter(it -> scope.includes(it.database(), it.name()))
        .forEach(it -> buildDeferredIndexes(restored, it));
    return Fingerprint.of(restored.client());
  }

  private void buildDeferredIndexes(CloneMongod mongod, Collections.Collection collection) {
    BsonValue uuid = collection.info().getDocument("info").getBinary("uuid");
    for (BsonDocument index : new DeferredIndexes(mongod.client()).of(uuid)) {
      BsonDocument reply =
          mongod.run(
              collection.database(),
              new BsonDocument("createIndexes", new BsonString(collection.name()))
                  .append("indexes", new BsonArray(List.of(index))));
      assertThat(reply.getInt32("numIndexesAfter"))
          .isGreaterThan(reply.getInt32("numIndexesBefore"));
      deferred.add(index.getString("name").getValue());
    }
  }

  /** A mongod that runs a line of shell code first. */
  private Path withScript(String line) throws IOException {
    Path script =
        Files.write(
            directory.resolve("mongod"),
            List.of("#!/bin/sh", line, "exec '%s' \"$@\"".formatted(Need.MONGOD.program())));
    assertThat(script.toFile().setExecutable(true)).isTrue();
    return script;
  }

  private static RestoreScope only(String collection) {
    CollectionName name = CollectionName.parse(collection).orElseThrow();
    return new RestoreScope(
        Optional.of(new CollectionSelection(name, name, false, List.of())), true);
  }

  private static RestoreScope all(String database, String... excluded) {
    CollectionName name = new CollectionName(database, "*");
    return new RestoreScope(
        Optional.of(new CollectionSelection(name, name, false, List.of(excluded))), true);
  }

  private MongoCollection<Document> orders() {
    return set.client().getDatabase("shop").getCollection("orders");
  }

  private MongoCollection<RawBsonDocument> oplog() {
    return set.client().getDatabase("local").getCollection("oplog.rs", RawBsonDocument.class);
  }
}
