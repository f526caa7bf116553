package io.setkeeper.standin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.mongodb.MongoCommandException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Host names that appear only after the first lookup, or change their address, as pods' names do.
 */
@Tag("long")
class LateNamesIT {
  private static final String IP = "127.77.91.1";
  private static final String NAME = "mongo-0.mongo.default.svc.cluster.local";
  private static final String OTHER = "mongo-1.mongo.default.svc.cluster.local";

  private static final Document SELF = new Document("_id", 0).append("host", NAME + ":27017");
  private static final Duration LONG = Duration.ofMinutes(1);

  @TempDir private Path directory = Path.of("");

  @Test
  void aNameThatDidNotResolveIsLookedUpAgain() throws Exception {
    Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost\n");
    try (OwnProcess _ = start(hosts);
        MongoClient client = client()) {
      assertThatExceptionOfType(MongoCommandException.class).isThrownBy(() -> initiate(client));
      Files.writeString(hosts, "%s %s%n".formatted(IP, NAME));
      assertThat(initiate(client).getDouble("ok")).isEqualTo(1);
    }
  }

  @Test
  void aMemberWithARecreatedPodIsReachedAtItsNewAddress() throws Exception {
    String own = "127.0.0.1 localhost\n%s %s\n".formatted(IP, NAME);
    Path hosts =
        Files.writeString(directory.resolve("hosts"), own + "127.77.91.2 %s\n".formatted(OTHER));
    try (OwnProcess _ = start(hosts);
        MongoClient client = client()) {
      initiate(client);
      await()
          .atMost(LONG)
          .until(() -> admin(client, new Document("hello", 1)).getBoolean("isWritablePrimary"));
      addTheOther(client);
      await().atMost(LONG).until(() -> failure(client).contains("127.77.91.2:27017"));
      Files.writeString(hosts, own + "127.77.91.3 %s\n".formatted(OTHER));
      await().atMost(LONG).until(() -> failure(client).contains("127.77.91.3:27017"));
    }
  }

  /** The reason why the other member does not answer. */
  private static String failure(MongoClient client) {
    Document status = admin(client, new Document("replSetGetStatus", 1));
    Document other = status.getList("members", Document.class).getLast();
    return other.get("lastHeartbeatMessage", "");
  }

  /** Starts a separate process, because the DNS cache belongs to the whole JVM. */
  private OwnProcess start(Path hosts) throws IOException {
    Path dbpath = Files.createDirectories(directory.resolve("db"));
    Path forEver = // so that the test does not pass because of the JDK's 30 seconds
        Files.writeString(
            directory.resolve("security"),
            """
            networkaddress.cache.ttl=-1
            networkaddress.cache.negative.ttl=-1
            """);
    return OwnProcess.start(
        IP, dbpath, "-Djdk.net.hosts.file=" + hosts, "-Djava.security.properties=" + forEver);
  }

  private MongoClient client() {
    await().atMost(LONG).until(LateNamesIT::listens);
    return MongoClients.create("mongodb://%s/?directConnection=true".formatted(IP));
  }

  private static boolean listens() {
    try (Socket socket = new Socket(IP, 27017)) {
      return socket.isConnected();
    } catch (IOException e) {
      return false;
    }
  }

  private static Document initiate(MongoClient client) {
    return admin(
        client, new Document("replSetInitiate", config(1).append("members", List.of(SELF))));
  }

  /** Adds the other member without a vote, so that the command does not wait for it. */
  private static void addTheOther(MongoClient client) {
    Document other =
        new Document("_id", 1)
            .append("host", OTHER + ":27017")
            .append("votes", 0)
            .append("priority", 0);
    admin(
        client, new Document("replSetReconfig", config(3).append("members", List.of(SELF, other))));
  }

  private static Document config(int version) {
    return new Document("_id", "rs0").append("version", version);
  }

  private static Document admin(MongoClient client, Document command) {
    return client.getDatabase("admin").runCommand(command);
  }
}
