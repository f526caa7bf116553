import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCommandException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bson.Document;

/**
 * The least that any tool must do for a new replica set: start the mongods, initiate, elect, and
 * write to a majority. It runs in the benchmark's JVM, so no start of a tool counts.
 */
final class BareSet implements AutoCloseable {
  private final Harness polling = new Harness(10);
  private final Path directory = Files.createTempDirectory("setkeeper-bare-");
  private final List<Process> mongods = new ArrayList<>();
  private final List<Document> members = new ArrayList<>();

  private BareSet() throws IOException {}

  /** Forms a set, writes to it, kills it, and deletes its data. */
  static void run(String mongod, int size) throws Exception {
    try (BareSet set = new BareSet()) {
      for (int id = 0; id < size; id++) {
        set.start(mongod, id);
      }
      set.formAndWrite();
    }
  }

  private void start(String mongod, int id) throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    Path data = Files.createDirectory(directory.resolve("member-" + id));
    mongods.add(
        new ProcessBuilder(
                mongod, "--replSet=rs0", "--nounixsocket", "--port=" + port, "--dbpath=" + data)
            .redirectOutput(directory.resolve(id + ".log").toFile())
            .start());
    int votes = id < 7 ? 1 : 0;
    members.add(
        new Document("_id", id)
            .append("host", "127.0.0.1:" + port)
            .append("votes", votes)
            .append("priority", votes));
  }

  private void formAndWrite() throws Exception {
    String uri =
        "mongodb://%s/?directConnection=true&w=majority".formatted(members.getFirst().get("host"));
    try (MongoClient client =
        MongoClients.create(
            MongoClientSettings.builder()
                .applyConnectionString(new ConnectionString(uri))
                .applyToServerSettings(server -> server.minHeartbeatFrequency(10, MILLISECONDS))
                .applyToClusterSettings(it -> it.serverSelectionTimeout(5, MINUTES))
                .build())) {
      MongoDatabase admin = client.getDatabase("admin");
      Document config = new Document("_id", "rs0").append("members", members);
      polling.await(
          "the initiation", () -> succeeds(admin, new Document("replSetInitiate", config)));
      if (members.size() > 1) { // MongoDB itself would wait for 10 s
        polling.await("the secondaries", () -> allAreSecondary(admin));
        polling.await("the election", () -> succeeds(admin, new Document("replSetStepUp", 1)));
      }
      polling.await(
          "a primary",
          () -> admin.runCommand(new Document("hello", 1)).getBoolean("isWritablePrimary"));
      client.getDatabase("shop").getCollection("orders").insertOne(new Document());
    }
  }

  private static boolean allAreSecondary(MongoDatabase admin) {
    return admin
        .runCommand(new Document("replSetGetStatus", 1))
        .getList("members", Document.class)
        .stream()
        .allMatch(member -> member.getString("stateStr").equals("SECONDARY"));
  }

  static boolean succeeds(MongoDatabase admin, Document command) {
    try {
      admin.runCommand(command);
      return true;
    } catch (MongoCommandException notYet) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    mongods.forEach(Process::destroyForcibly);
    mongods.forEach(mongod -> mongod.onExit().join());
    Harness.delete(directory);
  }
}
