package io.setkeeper.backup.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.MongoNamespace;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.gridfs.GridFSBucket;
import com.mongodb.client.gridfs.GridFSBuckets;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import io.setkeeper.backup.mongod.BackedUpMongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.log.LogProtocol;
import io.setkeeper.repository.log.LogQuery;
import io.setkeeper.repository.log.LogReceiver;
import io.setkeeper.repository.log.OplogEvent;
import io.setkeeper.repository.log.OplogEvent.Origin;
import io.setkeeper.repository.log.OplogScan;
import io.setkeeper.repository.log.Restorable;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.BsonDateTime;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The search of a real mongod's oplog, of which a real repository has the first part. */
@Needs({Need.MONGOD, Need.RESTIC})
@Tag("releases")
@Timeout(300)
class LogServerIT {
  private static final class Found implements LogReceiver {
    final List<OplogEvent> events = new ArrayList<>();
    final List<String> periods = new ArrayList<>();

    @Override
    public void restorable(Restorable period) {
      periods.add("restorable");
    }

    @Override
    public void event(OplogEvent event) {
      events.add(event);
    }

    @Override
    public void searched(Instant from, Instant to) {
      periods.add("searched");
    }

    @Override
    public void unreadable(String why) {
      periods.add(why.split(":", 2)[0]);
    }
  }

  @Test
  @Tag("long")
  void archivedAndRecentAccidentsAreFoundAndARestoreStopsDirectlyBeforeOne(@TempDir Path directory)
      throws Exception {
    try (BackedUpMongod set = new BackedUpMongod(directory);
        ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      MongoDatabase kinds = set.client().getDatabase("kinds");
      kinds.runCommand(Document.parse("{create: 'capped', capped: true, size: 4096, max: 2}"));
      var _ = set.insert("shop", "ticks", "{}");
      BaseBackup copy = set.saveCopy();
      MongoDatabase shop = set.client().getDatabase("shop");
      MongoCollection<Document> orders = filled(shop, "orders");
      orders.insertOne(new Document("_id", "just before"));
      try (ClientSession session = set.client().startSession()) {
        var _ = session.withTransaction(() -> orders.deleteMany(session, Filters.empty()));
      }
      OpTime after = set.insert("shop", "orders", "{_id: 'just after'}");
      set.archive(copy.at(), after);
      set.archive(after, set.insert("shop", "ticks", "{}"));
      List<String> ofKinds = deleteInSpecialCollections(kinds);
      haveAccidents(set.client().getDatabase("more"));
      var _ = set.insert("shop", "ticks", "{}");
      LogServer server =
          new LogServer(
              set.settings(directory),
              directory.resolve("restic"),
              new RecentOplog(set.client(), () -> Optional.of(BackedUpMongod.SET), _ -> {}));
      Thread.startVirtualThread(
          new FutureTask<>(() -> {
            server.serve(listener);
            return true;
          }));

      assertThatThrownBy(() -> ask(listener, "wrong")).hasMessageContaining("password");
      Found found = ask(listener, "secret");

      assertThat(found.periods).containsExactly("restorable", "searched");
      assertThat(found.events)
          .filteredOn(it -> it.database().equals("kinds") && it.origin() != Origin.MINOR)
          .map(it ->
              "%s %s %d %s"
                  .formatted(it.origin(), it.collection(), it.count(), it.detail())
                  .strip())
          .isEqualTo(ofKinds);
      assertThat(found.events)
          .filteredOn(it -> !it.database().equals("kinds"))
          .map(it -> it.type() + " " + it.namespace() + " " + it.count())
          .containsExactly(
              "DELETE shop.orders 21",
              "UPDATE more.carts 20",
              "DELETE more.carts 20",
              "DROP_INDEX more.carts 0",
              "RENAME more.carts 0",
              "REPLACE more.report 20",
              "DROP_VIEW more.view 0",
              "DROP_TIME_SERIES more.prices 0",
              "DROP more.old 20",
              "DROP_DATABASE more.* 20");
      // Each delete of the transaction has its own entry, so this also cuts the transaction in two.
      OplogEvent deleted = found.events.getFirst();
      Limit target = Limit.before(deleted.last().getTime(), deleted.last().getInc());
      set.restore(
          OpTime.NONE,
          directory.resolve("volume"),
          Map.of(BackupSettings.RESTORE_BEFORE, target.argument()));
      assertThat(BackedUpMongod.orders(directory.resolve("volume")))
          .hasSize(21)
          .contains("just before");
    }
  }

  @Test
  @Tag("long")
  void aFirstRepositoryThatWasCreatedAgainIsSearchedTogetherWithTheSecond(@TempDir Path directory)
      throws Exception {
    try (BackedUpMongod set = new BackedUpMongod(directory)) {
      OpTime start = set.insert("shop", "ticks", "{}");
      filled(set.client().getDatabase("shop"), "before").drop();
      OpTime loss = set.insert("shop", "ticks", "{}");
      set.archive(start, loss);
      Path second = Files.move(directory.resolve("repository"), directory.resolve("second"));
      set.repository().create();
      filled(set.client().getDatabase("shop"), "after").drop();
      set.archive(loss, set.insert("shop", "ticks", "{}"));
      Map<String, String> variables = new HashMap<>(set.settings(directory).environment());
      variables.put("SECOND_RESTIC_REPOSITORY", second.toString());

      variables.put("SECOND_RESTIC_PASSWORD", "secret");
      assertThat(dropped(variables, directory)).containsExactly("before", "after");

      variables.put("SECOND_RESTIC_PASSWORD", "wrong");
      assertThat(dropped(variables, directory, "The second repository was not searched"))
          .containsExactly("after");
    }
  }

  private static List<String> dropped(
      Map<String, String> variables, Path directory, String... faults) throws InterruptedException {
    Found found = new Found();
    OplogScan.runOnBoth(
        new Repository(variables, new BackupSettings(variables).of(), directory),
        OplogScan.Recent.NONE,
        new LogQuery(Instant.EPOCH, 10),
        found);
    assertThat(found.periods)
        .containsExactlyElementsOf(
            Stream.concat(Stream.of(faults), Stream.of("searched")).toList());
    return found.events.stream().map(OplogEvent::collection).toList();
  }

  /** Returns the events to expect. */
  private static List<String> deleteInSpecialCollections(MongoDatabase database) {
    List<String> events =
        new ArrayList<>(List.of("ROUTINE capped 18 capped", "CLIENT a.chunks 12 kinds.a.files"));
    var _ = filled(database, "capped");
    GridFSBucket files = GridFSBuckets.create(database, "a").withChunkSizeBytes(1);
    files.delete(files.uploadFromStream("file", new ByteArrayInputStream(new byte[12])));
    database.runCommand(Document.parse("{create: 'series', timeseries: {timeField: 'at'}}"));
    MongoCollection<Document> series = database.getCollection("series");
    for (int batch = 0; batch < 3; batch++) {
      series.insertMany(
          IntStream.range(400 * batch, 400 * (batch + 1))
              .mapToObj(it -> new Document("at", new BsonDateTime(it)).append("n", it % 2))
              .toList());
    }
    // Before 7.0, a delete can only remove whole buckets.
    if (database.runCommand(new Document("hello", 1)).getInteger("maxWireVersion") >= 21) {
      series.deleteMany(Filters.eq("n", 1));
      events.add("CLIENT series 2");
    }
    return events;
  }

  private static void haveAccidents(MongoDatabase database) {
    MongoCollection<Document> carts = filled(database, "carts");
    carts.updateMany(Filters.empty(), Updates.set("total", 0));
    carts.deleteMany(Filters.empty());
    carts.dropIndex(carts.createIndex(new Document("total", 1)));
    carts.renameCollection(new MongoNamespace("more.baskets"));
    filled(database, "report").aggregate(List.of(new Document("$out", "report"))).toCollection();
    database.createView("view", "report", List.of());
    database.getCollection("view").drop();
    database.runCommand(Document.parse("{create: 'prices', timeseries: {timeField: 'at'}}"));
    database.getCollection("prices").drop();
    filled(database, "old").drop();
    database.createCollection("last");
    database.drop();
  }

  private static MongoCollection<Document> filled(MongoDatabase database, String name) {
    MongoCollection<Document> collection = database.getCollection(name);
    collection.insertMany(
        IntStream.range(0, 20).mapToObj(id -> new Document("_id", "no. " + id)).toList());
    return collection;
  }

  private static Found ask(ServerSocket server, String password) throws IOException {
    try (Socket socket = new Socket(server.getInetAddress(), server.getLocalPort())) {
      String request = LogProtocol.request(new LogQuery(Instant.EPOCH, 10), password) + "\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      Found found = new Found();
      BufferedReader answer =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
      assertThat(answer.lines().anyMatch(line -> !LogProtocol.receive(line, found))).isTrue();
      return found;
    }
  }
}
