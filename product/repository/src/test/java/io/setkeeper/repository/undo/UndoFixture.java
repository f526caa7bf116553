package io.setkeeper.repository.undo;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Sorts;
import com.mongodb.event.CommandListener;
import com.mongodb.event.CommandStartedEvent;
import com.mongodb.event.CommandSucceededEvent;
import io.setkeeper.repository.collection.LiveDeployment;
import io.setkeeper.repository.log.EventId;
import io.setkeeper.repository.log.FoundEvents;
import io.setkeeper.repository.log.OplogEvent;
import io.setkeeper.repository.log.OplogEvent.EventType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.bson.BsonDocument;
import org.bson.BsonTimestamp;
import org.bson.RawBsonDocument;
import org.bson.json.JsonMode;
import org.bson.json.JsonWriterSettings;

/** A collection on a real mongod, whose accidents are found and undone as the commands do it. */
final class UndoFixture implements AutoCloseable {
  private static final Set<String> WRITES = Set.of("insert", "update", "delete");

  final MongoClient application;
  final MongoDatabase database;
  final MongoCollection<BsonDocument> orders;

  /** Runs directly before each of the undo's writes, which has decided by then. */
  Runnable beforeWrite = () -> {};

  /** Runs when the reply to such a write has arrived. */
  Runnable afterWrite = () -> {};

  private final MongoClient own;
  private final Path directory;

  /** The outcome of an undo. */
  record Result(
      List<Tally> tallies,
      List<String> doubts,
      List<BsonDocument> conflicts,
      Optional<EventId> inverse) {
    List<String> causes() {
      return conflicts.stream().map(it -> it.getString("cause").getValue()).toList();
    }
  }

  UndoFixture(MongoClient application, String uri, Path directory) {
    CommandListener listener =
        new CommandListener() {
          @Override
          public void commandStarted(CommandStartedEvent event) {
            if (WRITES.contains(event.getCommandName())) {
              beforeWrite.run();
            }
          }

          @Override
          public void commandSucceeded(CommandSucceededEvent event) {
            if (WRITES.contains(event.getCommandName())) {
              afterWrite.run();
            }
          }
        };
    this.application = application;
    this.own =
        MongoClients.create(
            MongoClientSettings.builder()
                .applyConnectionString(new ConnectionString(uri))
                .addCommandListener(listener)
                .applicationName("undo")
                .build());
    this.directory = directory;
    this.database = application.getDatabase("shop" + UUID.randomUUID().toString().substring(0, 8));
    this.orders = database.getCollection("orders", BsonDocument.class);
  }

  private MongoCollection<RawBsonDocument> oplog() {
    return application.getDatabase("local").getCollection("oplog.rs", RawBsonDocument.class);
  }

  /**
   * Makes the writes of an accident, and returns its event, as the search of the oplog finds it.
   */
  EventId accident(EventType type, Runnable writes) {
    BsonTimestamp before =
        Objects.requireNonNull(oplog().find().sort(Sorts.descending("$natural")).first())
            .getTimestamp("ts");
    writes.run();
    return FoundEvents.in(oplog().find(Filters.gt("ts", before))).stream()
        .filter(it -> it.type() == type && it.origin() == OplogEvent.Origin.CLIENT)
        .max(Comparator.comparingLong(OplogEvent::count))
        .flatMap(it -> EventId.of(it, it.namespace(), FoundEvents.MINIMUM))
        .flatMap(it -> EventId.parse(it.toString()))
        .orElseThrow();
  }

  Result undo(EventId event) throws IOException, InterruptedException {
    return undo(event, UndoScope.ALL, () -> {});
  }

  /**
   * Undoes an event.
   *
   * @param question runs between the plan and the first write
   */
  Result undo(EventId event, UndoScope scope, Runnable question)
      throws IOException, InterruptedException {
    LiveDeployment live = new LiveDeployment(own, _ -> {});
    List<LiveOplog> oplogs = List.of(new LiveOplog("", live, Evidence.collections(event)));
    Optional<OldDocuments> old =
        Optional.of(OldDocuments.before(event, live)).filter(_ -> event.type() != EventType.INSERT);
    Path work = Files.createTempDirectory(directory, "undo");
    var _ = Evidence.collect(event, oplogs, old, work, _ -> {});
    try (Undo undo = new Undo(event, Evidence.open(work), scope, live, _ -> {})) {
      List<String> doubts = undo.doubts(undo.plan(oplogs));
      question.run();
      Path file = work.resolve("conflicts");
      List<Tally> tallies = undo.apply(file);
      List<BsonDocument> conflicts =
          Files.readAllLines(file).stream().map(BsonDocument::parse).toList();
      return new Result(tallies, doubts, conflicts, undo.inverse());
    }
  }

  /** Inserts twelve documents, in which {@code #} stands for their number. */
  void insert(String json) {
    orders.insertMany(
        IntStream.range(0, 12)
            .mapToObj(it -> BsonDocument.parse(json.replace("#", "" + it)))
            .toList());
  }

  EventId updateAll(String update) {
    return accident(
        EventType.UPDATE, () -> orders.updateMany(Filters.empty(), BsonDocument.parse(update)));
  }

  void update(int id, String update) {
    orders.updateOne(Filters.eq(id), BsonDocument.parse(update));
  }

  /** The documents in the order of their {@code _id}, with their types and the order of fields. */
  List<String> contents() {
    return orders
        .find()
        .sort(Sorts.ascending("_id"))
        .map(UndoFixture::exact)
        .into(new ArrayList<>());
  }

  static String exact(BsonDocument document) {
    return document.toJson(JsonWriterSettings.builder().outputMode(JsonMode.EXTENDED).build());
  }

  @Override
  public void close() {
    own.close();
    database.drop();
  }
}
