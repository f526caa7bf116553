package io.setkeeper.repository.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.gridfs.GridFSBucket;
import com.mongodb.client.gridfs.GridFSBuckets;
import com.mongodb.client.model.DeleteOneModel;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.IndexOptions;
import com.mongodb.client.model.Indexes;
import com.mongodb.client.model.Updates;
import io.setkeeper.repository.log.EventId;
import io.setkeeper.repository.log.OplogEvent.EventType;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.BareMongod;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.Document;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Accidents on a real mongod. {@link UndoMutantsIT} shows that these tests can fail. */
@Needs(Need.MONGOD)
@Tag("releases")
class UndoIT {
  private static final int SEEDS = Integer.getInteger("undo.seeds", 20);

  private static @Nullable Server server;

  @TempDir Path directory = Path.of("");

  /** A replica set of one member. */
  record Server(Background process, MongoClient client, String uri) implements AutoCloseable {
    static Server start(Path directory) throws IOException {
      int port = ClosedPort.free();
      Background process =
          BareMongod.start(
              directory,
              port,
              "--replSet=rs0",
              "--oplogSize=200",
              "--setParameter=enableTestCommands=1");
      String uri = "mongodb://127.0.0.1:%d/?serverSelectionTimeoutMS=120000&".formatted(port);
      try (MongoClient direct = MongoClients.create(uri + "directConnection=true")) {
        direct.getDatabase("admin").runCommand(Document.parse(BareMongod.initiation("rs0", port)));
        BareMongod.awaitPrimary(direct, Duration.ofMinutes(2));
      }
      return new Server(
          process, MongoClients.create(uri + "replicaSet=rs0"), uri + "replicaSet=rs0");
    }

    @Override
    public void close() {
      client.close();
      process.close();
    }
  }

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    server = Server.start(data);
  }

  @AfterAll
  static void stop() {
    Objects.requireNonNull(server).close();
  }

  private UndoFixture shop() {
    Server running = Objects.requireNonNull(server);
    return new UndoFixture(running.client(), running.uri(), directory);
  }

  @Test
  void theResultIsThatOfTheModel() throws Exception {
    for (int seed = 1; seed <= SEEDS; seed++) {
      try (UndoFixture shop = shop()) {
        new UndoScenario(shop, seed).run();
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
  }

  @Test
  void aConflictHasItsThreeValuesUnlessTheDocumentWasErased() throws Exception {
    try (UndoFixture shop = shop()) {
      shop.insert("{_id: #, state: 'open', total: #}");
      EventId event = shop.updateAll("{$set: {state: 'cancelled', total: -1}}");
      shop.update(1, "{$set: {state: 'shipped'}}");
      shop.update(2, "{$set: {state: 'private'}}");
      shop.orders.deleteOne(Filters.eq(2));

      UndoFixture.Result result = shop.undo(event);

      String in = "collection: '%s', ".formatted(shop.orders.getNamespace());
      assertThat(result.conflicts())
          .containsExactlyInAnyOrder(
              BsonDocument.parse(
                  "{%s_id: 1, cause: 'changed-later', field: 'state', old: 'open', wrong: 'cancelled', current: 'shipped'}"
                      .formatted(in)),
              BsonDocument.parse("{%s_id: 2, cause: 'deleted-later'}".formatted(in)));
      assertThat(result.doubts()).isEmpty();
      assertThat(result.tallies().getFirst().summary())
          .endsWith(
              "reverted 10 of 12 documents completely. Conflicts: 1 changed by a later write, 1 deleted later");
      assertThat(shop.orders.find(Filters.eq(1)).first())
          .isEqualTo(BsonDocument.parse("{_id: 1, state: 'shipped', total: 1}"));
      assertThat(shop.undo(event).conflicts()).as("a repetition").isEqualTo(result.conflicts());
    }
  }

  @Test
  void aUniqueIndexOrAValidatorRejectsOnlyItsOwnField() throws Exception {
    try (UndoFixture shop = shop()) {
      shop.orders.createIndex(Indexes.ascending("code"), new IndexOptions().unique(true));
      shop.insert("{_id: #, code: #, state: 'was #'}");
      EventId event = shop.updateAll("{$inc: {code: 100}, $set: {state: 'wrong'}}");
      shop.orders.insertOne(BsonDocument.parse("{_id: 99, code: 1}"));
      shop.database.runCommand(
          BsonDocument.parse("{collMod: 'orders', validator: {state: {$ne: 'was 2'}}}"));

      assertThat(shop.undo(event).causes()).containsExactlyInAnyOrder("unique-index", "validator");

      assertThat(shop.orders.find(Filters.in("_id", 1, 2, 3)))
          .containsExactly(
              BsonDocument.parse("{_id: 1, code: 101, state: 'was 1'}"),
              BsonDocument.parse("{_id: 2, code: 2, state: 'wrong'}"),
              BsonDocument.parse("{_id: 3, code: 3, state: 'was 3'}"));
    }
  }

  @Test
  void subdocumentsGetTheirOrderBackAndOddNamesTheirValues() throws Exception {
    try (UndoFixture shop = shop()) {
      shop.insert(
          "{_id: {k: #}, to: {zip: 1, city: 'a', n: #}, map: {'a.b': 1, '$c': 2}, 'x.y': #, list: [{b: 1, a: 2}]}");
      List<String> before = shop.contents();
      List<BsonDocument> pipeline =
          List.of(
              BsonDocument.parse("{$unset: 'to.zip'}"),
              BsonDocument.parse(
                  "{$set: {map: {$literal: {'a.b': 7}}, list: {$literal: [{a: 2, b: 1}]}}}"),
              BsonDocument.parse(
                  "{$replaceWith: {$cond: [{$lt: ['$to.n', 6]}, '$$ROOT', {$setField: {field: 'x.y', input: '$$ROOT', value: 0}}]}}"));
      EventId event =
          shop.accident(EventType.UPDATE, () -> shop.orders.updateMany(Filters.empty(), pipeline));

      assertThat(shop.undo(event).conflicts()).isEmpty();

      assertThat(shop.contents()).isEqualTo(before);
    }
  }

  @Test
  void aSubdocumentThatIsRemovedDuringTheUndoDoesNotComeBack() throws Exception {
    try (UndoFixture shop = shop()) {
      shop.insert("{_id: #, to: {city: 'a', zip: 1}}");
      EventId event = shop.updateAll("{$unset: {'to.zip': 1}}");
      shop.beforeWrite = () -> shop.update(1, "{$unset: {to: 1}}");

      var _ = shop.undo(event);

      assertThat(shop.orders.distinct("_id", Filters.exists("to.zip", false), Integer.class))
          .containsExactly(1);
    }
  }

  @Test
  void anUndoIsUndoneAndCanBeNarrowedByFieldAndTime() throws Exception {
    try (UndoFixture shop = shop()) {
      shop.insert("{_id: #, state: 'open', version: 1}");
      EventId event = shop.updateAll("{$set: {state: 'wrong', version: 2}}");
      List<String> wrong = shop.contents();
      Optional<Instant> later = Optional.of(event.event().end().plusSeconds(1));

      assertThat(
              shop.undo(event, new UndoScope(List.of(), later, Optional.empty()), () -> {})
                  .tallies())
          .isEmpty();
      UndoScope state = new UndoScope(List.of("state"), Optional.empty(), later);
      EventId inverse = shop.undo(event, state, () -> {}).inverse().orElseThrow();

      assertThat(shop.orders.countDocuments(BsonDocument.parse("{state: 'open', version: 2}")))
          .isEqualTo(12);
      var _ = shop.undo(inverse);
      assertThat(shop.contents()).isEqualTo(wrong);
      assertThat(shop.undo(event, state, () -> {}).causes())
          .hasSize(12)
          .containsOnly("changed-later");
    }
  }

  @Test
  void theApplicationsWritesDuringTheEventStayOrAreDoubted() throws Exception {
    try (UndoFixture shop = shop()) {
      shop.insert("{_id: #, state: 'open'}");
      shop.orders.insertMany(
          List.of(BsonDocument.parse("{_id: 50}"), BsonDocument.parse("{_id: 51}")));
      shop.orders.updateMany(Filters.eq(51), Updates.set("state", "swept"));
      EventId event =
          shop.accident(
              EventType.UPDATE,
              () -> {
                shop.orders.updateMany(Filters.lt("_id", 6), Updates.set("state", "wrong"));
                shop.update(7, "{$set: {state: 'paid'}}");
                shop.orders.updateMany(
                    Filters.in("_id", 6, 7, 8, 9, 10, 11), Updates.set("state", "wrong"));
              });
      shop.orders.updateMany(Filters.eq(50), Updates.set("state", "swept"));

      assertThat(shop.undo(event).doubts())
          .anyMatch(it -> it.startsWith("1 write of the same kind directly followed"))
          .anyMatch(it -> it.contains("1 other write of the same kind"));

      assertThat(shop.orders.distinct("state", String.class))
          .containsExactlyInAnyOrder("open", "paid", "swept");
    }
  }

  @Test
  void aBulkWriteIsToldFromSingleWritesBetweenItsBatches() throws Exception {
    try (UndoFixture shop = shop()) {
      shop.orders.insertMany(
          IntStream.range(0, 401)
              .mapToObj(it -> new BsonDocument("_id", new BsonInt32(it)))
              .toList());
      IntConsumer batch =
          first ->
              shop.orders.bulkWrite(
                  IntStream.range(first, first + 200)
                      .mapToObj(it -> new DeleteOneModel<BsonDocument>(Filters.eq(it)))
                      .toList());
      EventId event =
          shop.accident(
              EventType.DELETE,
              () -> {
                batch.accept(0);
                shop.orders.deleteOne(Filters.eq(400));
                batch.accept(200);
              });

      assertThat(shop.undo(event).doubts())
          .anyMatch(it -> it.startsWith("1 write of the same sessions"));

      assertThat(shop.orders.countDocuments(Filters.lt("_id", 400))).isEqualTo(400);
      assertThat(shop.orders.countDocuments(Filters.eq(400))).isZero();
    }
  }

  @Test
  void gridFsFilesComeBackWholeOrNotAtAll() throws Exception {
    try (UndoFixture shop = shop()) {
      GridFSBucket bucket = GridFSBuckets.create(shop.database).withChunkSizeBytes(4);
      BiConsumer<Integer, String> upload =
          (id, text) ->
              bucket.uploadFromStream(
                  new BsonInt32(id),
                  "f" + id,
                  new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
      IntStream.range(0, 5).forEach(it -> upload.accept(it, "the contents of file " + it));
      EventId event =
          shop.accident(
              EventType.DELETE,
              () -> IntStream.range(0, 4).forEach(it -> bucket.delete(new BsonInt32(it))));
      upload.accept(1, "new");
      bucket.delete(new BsonInt32(4));

      UndoFixture.Result result = shop.undo(event);

      assertThat(contents(bucket))
          .containsExactlyInAnyOrder(
              "the contents of file 0", "new", "the contents of file 2", "the contents of file 3");
      MongoCollection<Document> chunks = shop.database.getCollection("fs.chunks");
      assertThat(chunks.countDocuments()).isEqualTo(3 * 6 + 1);

      bucket.rename(new BsonInt32(2), "in use");
      var _ = shop.undo(result.inverse().orElseThrow());
      assertThat(contents(bucket)).containsExactlyInAnyOrder("new", "the contents of file 2");
      assertThat(chunks.countDocuments()).isEqualTo(6 + 1);
    }
  }

  private static List<String> contents(GridFSBucket bucket) {
    return bucket
        .find()
        .map(file -> {
          ByteArrayOutputStream bytes = new ByteArrayOutputStream();
          bucket.downloadToStream(file.getId(), bytes);
          return bytes.toString(StandardCharsets.UTF_8);
        })
        .into(new ArrayList<>());
  }

  @Test
  void aFileWhoseChunksAreGoneStaysDeleted() throws Exception {
    try (UndoFixture shop = shop()) {
      GridFSBucket bucket = GridFSBuckets.create(shop.database);
      IntStream.range(0, 3)
          .forEach(it ->
              bucket.uploadFromStream(
                  new BsonInt32(it), "f", new ByteArrayInputStream(new byte[] {'a'})));
      EventId event =
          shop.accident(
              EventType.DELETE,
              () -> shop.database.getCollection("fs.files").deleteMany(Filters.empty()));

      Runnable cleanUp =
          () -> shop.database.getCollection("fs.chunks").deleteMany(Filters.eq("files_id", 1));

      assertThat(shop.undo(event, UndoScope.ALL, cleanUp).causes()).containsExactly("gridfs-file");
      assertThat(contents(bucket)).containsExactly("a", "a");
    }
  }

  @Test
  void aSecondCommandAfterAPauseIsDoubted() throws Exception {
    try (UndoFixture shop = shop()) {
      shop.insert("{_id: #}");
      EventId event =
          shop.accident(
              EventType.DELETE,
              () -> {
                shop.orders.deleteMany(Filters.lt("_id", 9));
                Awaitility.await().pollDelay(Duration.ofSeconds(1)).until(() -> true);
                shop.orders.deleteMany(Filters.empty());
              });

      assertThat(shop.undo(event).doubts())
          .singleElement()
          .asString()
          .contains("paused after the first 9 of 12");
    }
  }

  @Test
  void aDeleteAfterABatchWithAnUnknownOutcomeStays() throws Exception {
    try (UndoFixture shop = shop()) {
      shop.insert("{_id: #}");
      EventId event =
          shop.accident(EventType.DELETE, () -> shop.orders.deleteMany(Filters.empty()));
      shop.application
          .getDatabase("admin")
          .runCommand(
              Document.parse(
                  "{configureFailPoint: 'failCommand', mode: {times: 1}, data: {failCommands: ['insert'], appName: 'undo', writeConcernError: {code: 64, errmsg: 'timed out'}}}"));
      shop.afterWrite =
          () -> {
            shop.orders.deleteOne(Filters.eq(3));
            shop.afterWrite = () -> {};
          };

      assertThat(shop.undo(event).causes()).containsExactly("deleted-later");

      assertThat(shop.orders.distinct("_id", Integer.class)).hasSize(11).doesNotContain(3);
    }
  }

  @Test
  void nothingIsWrittenIntoASuccessorOfTheCollection() throws Exception {
    try (UndoFixture shop = shop()) {
      shop.insert("{_id: #}");
      EventId event =
          shop.accident(EventType.DELETE, () -> shop.orders.deleteMany(Filters.empty()));
      Runnable replace =
          () -> {
            shop.orders.drop();
            shop.database.createCollection("orders");
          };

      assertThatThrownBy(() -> shop.undo(event, UndoScope.ALL, replace))
          .hasMessageContaining("was dropped");

      assertThat(shop.contents()).isEmpty();
    }
  }
}
