import com.mongodb.MongoException;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bson.Document;

/** The baseline for a replay: the startup recovery of the same updates by a mongod on its own. */
record BareReplay(Harness harness, String mongod, Path directory, SmallOrders data) {
  private static final String KEEP_DIRTY_PAGES =
      "--wiredTigerEngineConfigString=eviction_dirty_target=70,eviction_dirty_trigger=85,"
          + "eviction_updates_target=40,eviction_updates_trigger=50";

  /** The seconds from the start of mongod, with a cache of this size, until it is primary. */
  double seconds(String cacheGigabytes) throws Exception {
    int port;
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    Process process = start(port);
    try (MongoClient client =
        MongoClients.create(
            "mongodb://localhost:" + port + "/?directConnection=true&w=1&journal=true")) {
      MongoDatabase admin = client.getDatabase("admin");
      MongoCollection<Document> orders = client.getDatabase("shop").getCollection("orders");
      data.batches().forEachOrdered(orders::insertMany);
      data.index(orders);
      process.destroy();
      process.waitFor();

      process =
          start(port, "--replSet=bare", "--setParameter=enableTestCommands=1", KEEP_DIRTY_PAGES);
      await(admin, "isreplicaset");
      admin.runCommand(new Document("replSetInitiate", new Document()));
      await(admin, "isWritablePrimary");
      client.getDatabase("shop").withWriteConcern(WriteConcern.MAJORITY).createCollection("stable");
      // From here on, no checkpoint gets the updates, so only the oplog has them.
      admin.runCommand(
          new Document("configureFailPoint", "disableSnapshotting").append("mode", "alwaysOn"));
      admin.runCommand(new Document("fsync", 1));
      data.update(orders);
      // A clean shutdown rolls the files back, which would otherwise count as recovery.
      process.destroy();
      process.waitFor();

      process =
          start(
              port,
              "--replSet=bare",
              "--wiredTigerCacheSizeGB=" + cacheGigabytes,
              KEEP_DIRTY_PAGES,
              "--setParameter=startupRecoveryForRestore=true");
      double seconds = Harness.seconds(() -> await(admin, "isWritablePrimary"));
      data.check(orders, true);
      return seconds;
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  private Process start(int port, String... options) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                mongod,
                "--port=" + port,
                "--dbpath=" + Files.createDirectories(directory),
                "--setParameter=shutdownTimeoutMillisForSignaledShutdown=0"));
    command.addAll(List.of(options));
    return new ProcessBuilder(command)
        .redirectOutput(directory.resolve("mongod.log").toFile())
        .start();
  }

  private void await(MongoDatabase admin, String field) throws Exception {
    harness.await(
        field,
        Command.LONGEST,
        () -> {
          try {
            return admin.runCommand(new Document("hello", 1)).getBoolean(field, false);
          } catch (MongoException starting) {
            return false;
          }
        });
  }
}
