import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.ReadPreference;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.bson.ByteBuf;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.bson.codecs.DocumentCodec;

/**
 * The data of {@link Recovery}: generated {@link SmallOrders}, which mongorestore reads from a
 * pipe.
 *
 * @param secret the directory with the application's connection Secret
 */
record RecoveryData(Path secret, SmallOrders orders) {
  static final String COUPONS = "coupons";
  private static final int COUPON_COUNT = 1000;
  static final String ORDERS = "orders";
  private static final DocumentCodec CODEC = new DocumentCodec();

  /** Loads the orders, and then builds their indexes, as mongorestore does for a dump. */
  void load() throws Exception {
    mongorestore(ORDERS, orders);
    try (MongoClient client = connect(secret)) {
      orders.index(collection(client, ORDERS));
      collection(client, COUPONS)
          .insertMany(
              IntStream.range(0, COUPON_COUNT).mapToObj(id -> new Document("_id", id)).toList());
    }
  }

  /**
   * Makes the updates from an oplog, and waits until all members have them. mongorestore sends each
   * entry alone and with the default write concern, so that is lowered meanwhile.
   */
  void replayUpdates(ReferenceSet set) throws Exception {
    Path dump = Files.createTempDirectory(secret, "dump");
    try (OutputStream out =
        new BufferedOutputStream(Files.newOutputStream(dump.resolve("oplog.bson")))) {
      for (Document entry : orders.oplog(ReferenceSet.NAME + "." + ORDERS)) {
        write(entry, out);
      }
    }
    String uri = uri(secret).replaceFirst("//[^@]*@", "//" + set.adminLogin() + "@");
    uri = uri.replaceFirst("/\\w*\\?", "/?").replaceFirst("authSource=\\w+", "authSource=admin");
    try (MongoClient client =
        MongoClients.create(
            settings(secret).applyConnectionString(new ConnectionString(uri)).build())) {
      String concern = "{setDefaultRWConcern: 1, defaultWriteConcern: {w: %s}}";
      MongoDatabase admin = client.getDatabase("admin");
      admin.runCommand(Document.parse(concern.formatted(1)));
      Command.run("mongorestore", "--uri=" + uri, "--oplogReplay", "--dir=" + dump);
      admin.runCommand(
          Document.parse(concern.formatted("'majority'"))
              .append("writeConcern", new Document("w", 3)));
    }
  }

  private static void write(Document document, OutputStream out) throws IOException {
    ByteBuf bytes = new RawBsonDocument(document, CODEC).getByteBuffer();
    out.write(bytes.array(), 0, bytes.remaining());
  }

  /** Loads a quarter as much into another collection. */
  void loadDrafts() throws Exception {
    mongorestore("drafts", new SmallOrders(orders.megabytes() / 4));
  }

  void dropCoupons() throws Exception {
    try (MongoClient client = connect(secret)) {
      collection(client, COUPONS).drop();
    }
  }

  void checkCoupons() throws Exception {
    try (MongoClient client = connect(secret)) {
      if (collection(client, COUPONS).countDocuments() != COUPON_COUNT) {
        throw new IllegalStateException("coupons are missing");
      }
    }
  }

  /** Checks that a restored set has all orders, on the primary and on a secondary. */
  void checkIn(Path connection, boolean hasUpdates) throws Exception {
    try (MongoClient client = connect(connection)) {
      for (var member : List.of(ReadPreference.primary(), ReadPreference.secondaryPreferred())) {
        orders.check(collection(client, ORDERS).withReadPreference(member), hasUpdates);
      }
    }
  }

  /** Every batch waits for all members, so that none falls off the small oplog. */
  private void mongorestore(String collection, SmallOrders documents) throws Exception {
    Process process =
        new ProcessBuilder(
                "mongorestore",
                "--uri=" + uri(secret),
                "--writeConcern={w: 3}",
                "--db=" + ReferenceSet.NAME,
                "--collection=" + collection,
                "--dir=-")
            .redirectError(secret.resolve("mongorestore.log").toFile())
            .start();

    try (OutputStream out = new BufferedOutputStream(process.getOutputStream(), 1 << 16)) {
      for (var batches = documents.batches().iterator(); batches.hasNext(); ) {
        for (Document order : batches.next()) {
          write(order, out);
        }
      }
    } catch (IOException exited) {
      process.destroy();
    }
    if (process.waitFor() != 0) {
      throw new IllegalStateException(Files.readString(secret.resolve("mongorestore.log")));
    }
  }

  /** The Secret's timeouts suit an application, and not a bulk load. */
  private static String uri(Path secret) throws IOException {
    return Files.readString(secret.resolve("uri")).replaceAll("&(w|\\w*[tT]imeoutMS)=\\w+", "");
  }

  static MongoClient connect(Path secret) throws Exception {
    return MongoClients.create(settings(secret).build());
  }

  static MongoClientSettings.Builder settings(Path secret) throws Exception {
    SSLContext tls = FailoverSettings.trusting(secret.resolve("ca.crt"));
    return MongoClientSettings.builder()
        .applyConnectionString(new ConnectionString(uri(secret)))
        .applyToSslSettings(ssl -> ssl.context(tls));
  }

  static MongoCollection<Document> collection(MongoClient client, String name) {
    return client.getDatabase(ReferenceSet.NAME).getCollection(name);
  }
}
