import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import io.setkeeper.core.users.ConnectionOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.bson.Document;

/**
 * A benchmark for what applications see when the primary's node loses power.
 *
 * <p>PyMongo, Node.js and Java write to a {@link ReferenceSet} at the same time, with the
 * connection Secret as it is, and without its failover options. Java also runs with both documented
 * remedies. Each round starts new clients, and powers the node off for 35 s.
 *
 * <p>Its options are {@code --runs N} (3 by default) and {@code --mongod-image IMAGE}. README.md
 * has the commands.
 */
public final class DeadNode {
  private static final long ASK_MILLIS = 2000;
  private static final int WARM_UP_WRITES = 50;
  private static final int OUTAGE_SECONDS = 35;

  private final Harness harness;
  private final ReferenceSet set;
  private final Path secret;
  private final Map<String, DriverClient> clients = new LinkedHashMap<>();

  private DeadNode(Harness harness, ReferenceSet set, Path secret) {
    this.harness = harness;
    this.set = set;
    this.secret = secret;
  }

  public static void main(String[] args) throws Exception {
    int runs = Integer.parseInt(Harness.option(args, "--runs", "3"));
    Harness harness = new Harness(ASK_MILLIS);
    Path directory = Files.createTempDirectory("setkeeper-figures-");
    try (ClusterSet cluster = new ClusterSet(harness, args);
        S3Bucket bucket = new S3Bucket(directory.resolve("s3"))) {
      ReferenceSet set = new ReferenceSet(harness, cluster, directory.resolve("set"));
      cluster.inNamespace(
          "figures-drivers",
          () -> {
            set.create(bucket, Harness.option(args, "--mongod-image", "setkeeper/mongod:8.0"));
            Path secret = set.mountSecret();
            for (int run = 1; run <= runs; run++) {
              set.awaitHealthy();
              new DeadNode(harness, set, secret).measure();
            }
          });
    } finally {
      Harness.delete(directory);
    }
    harness.print();
  }

  private void measure() throws Exception {
    try (MongoClient observer = MongoClients.create(FailoverSettings.from(secret).build())) {
      startClients();
      harness.await(
          "every client writes",
          () -> clients.values().stream().allMatch(it -> it.acknowledged() >= WARM_UP_WRITES));
      losePrimary(observer.getDatabase(ReferenceSet.NAME));
    } finally {
      clients.values().forEach(DriverClient::stop);
    }
  }

  private void startClients() throws Exception {
    String uri = Files.readString(secret.resolve("uri"));
    String withoutOptions = uri.replace("&" + ConnectionOptions.FAILOVER.text(), "");
    if (withoutOptions.equals(uri)) {
      throw new IllegalStateException("the Secret has no failover options: load current images");
    }
    startDrivers("", uri);
    startDrivers(" without the options", withoutOptions);
    clients.put("Java with socketTimeoutMS=5000", java(uri + "&socketTimeoutMS=5000"));
    clients.put(
        "Java with FailoverSettings",
        DriverClient.java(FailoverSettings.from(secret).build(), ReferenceSet.NAME));
  }

  private void startDrivers(String variant, String uri) throws Exception {
    clients.put("PyMongo" + variant, DriverClient.script("python-current", "write.py", uri));
    clients.put("Node.js" + variant, DriverClient.script("node", "write.js", uri));
    clients.put("Java" + variant, java(uri));
  }

  private DriverClient java(String uri) throws Exception {
    SSLContext tls = FailoverSettings.trusting(secret.resolve("ca.crt"));
    return DriverClient.java(
        MongoClientSettings.builder()
            .applyConnectionString(new ConnectionString(uri))
            .applyToSslSettings(ssl -> ssl.context(tls))
            .build(),
        ReferenceSet.NAME);
  }

  private void losePrimary(MongoDatabase database) throws Exception {
    String node = set.nodeOf(database.runCommand(new Document("hello", 1)).getString("primary"));
    long since = System.nanoTime();
    try {
      ElectionTimeouts.workers("off", node);
      TimeUnit.SECONDS.sleep(OUTAGE_SECONDS);
      clients.forEach((name, client) -> {
        harness.note(name + ": longest stall (s)", client.longestStall(since));
        client.stop();
        harness.note(name + ": failed writes", client.failures());
        harness.note(name + ": lost writes", client.lost(database));
      });
    } finally {
      ElectionTimeouts.workers("on", node);
    }
  }
}
