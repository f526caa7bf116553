package io.setkeeper.backup.mongod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Indexes;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Replays of a real oplog, for all collections and for one. */
@Needs({Need.MONGOD, Need.RESTIC})
@Timeout(300)
class ReplayIT {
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
      Collections.stored(restored.client()).stream()
          .filter(it -> scope.includes(it.database(), it.name()))
          .forEach(it -> buildDeferredIndexes(restored, it));
      return Fingerprint.of(restored.client());
    }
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

  private MongoCollection<Document> orders() {
    return set.client().getDatabase("shop").getCollection("orders");
  }

  private MongoCollection<RawBsonDocument> oplog() {
    return set.client().getDatabase("local").getCollection("oplog.rs", RawBsonDocument.class);
  }
}
