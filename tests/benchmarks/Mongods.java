import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.bson.Document;

/** A client for the mongods of a set's pods. It connects to each one directly. */
final class Mongods implements AutoCloseable {
  /** The current addresses of the pods. */
  interface Addresses {
    /** The addresses, by pod. */
    Map<String, String> now() throws Exception;
  }

  private final Map<String, MongoClient> clients = new HashMap<>();
  private final Harness harness;
  private final Addresses pods;
  private String answeredLast = "";

  Mongods(Harness harness, Addresses pods) {
    this.harness = harness;
    this.pods = pods;
  }

  /** The addresses by pod. Closes the clients of all others, which would try them for ever. */
  private Map<String, String> addresses() throws Exception {
    Map<String, String> now = pods.now();
    for (String address : List.copyOf(clients.keySet())) {
      if (!now.containsValue(address)) {
        clients.remove(address).close();
      }
    }
    return now;
  }

  boolean answers(String pod) throws Exception {
    String address = addresses().get(pod);
    return address != null && ask(address, new Document("hello", 1)).isPresent();
  }

  /** The primary's pod; empty if there is no primary. */
  String primary() throws Exception {
    for (String address : addresses().values()) {
      Optional<Document> hello = ask(address, new Document("hello", 1));
      if (hello.filter(h -> h.getBoolean("isWritablePrimary", false)).isPresent()) {
        return hello.orElseThrow().getString("me").split("\\.")[0];
      }
    }
    return "";
  }

  /** The primary's term; 0 if there is no primary. */
  long term() throws Exception {
    return config()
        .flatMap(_ -> toPrimary(new Document("replSetGetStatus", 1)))
        .map(status -> status.get("term", Number.class))
        .map(Number::longValue)
        .orElse(0L);
  }

  /** Waits until the config has this many members, whether they vote or not. */
  void awaitMembers(int members) throws Exception {
    harness.await(
        "a config of " + members, () -> config().filter(c -> of(c).size() == members).isPresent());
  }

  /**
   * Waits until a committed config has this many members and all of them vote.
   *
   * <p>The config alone does not tell. MongoDB withholds the vote of a {@code newlyAdded} member,
   * but replSetGetConfig shows that member with its vote. The config is read again after the count,
   * because the count may come from a newer one.
   */
  void awaitVoters(int voters) throws Exception {
    harness.await(voters + " voters", () -> allVote(voters) && isCommitted());
  }

  private boolean allVote(int members) throws Exception {
    return config()
        .filter(reply -> of(reply).size() == members)
        .flatMap(_ -> toPrimary(new Document("replSetGetStatus", 1)))
        .filter(status -> status.getInteger("votingMembersCount") == members)
        .isPresent();
  }

  private boolean isCommitted() throws Exception {
    return config().filter(reply -> reply.getBoolean("commitmentStatus", false)).isPresent();
  }

  /** Waits until this many members vote and all are healthy. */
  void awaitWhole(int members) throws Exception {
    awaitVoters(members);
    awaitHealthy(members);
  }

  /** Waits until there is a primary, and this many members are primary or secondary. */
  void awaitHealthy(int members) throws Exception {
    harness.await(
        members + " healthy members",
        () ->
            !primary().isEmpty()
                && addresses().values().stream()
                        .map(address -> ask(address, new Document("hello", 1)))
                        .flatMap(Optional::stream)
                        .filter(Mongods::isHealthy)
                        .count()
                    == members);
  }

  private static boolean isHealthy(Document hello) {
    return hello.getBoolean("isWritablePrimary", false) || hello.getBoolean("secondary", false);
  }

  /** The primary's reply to replSetGetConfig, if there is a primary. */
  Optional<Document> config() throws Exception {
    for (String address : addresses().values()) {
      Optional<Document> reply =
          ask(address, new Document("replSetGetConfig", 1).append("commitmentStatus", true));
      if (reply.isPresent()) {
        answeredLast = address;
        return reply;
      }
    }
    return Optional.empty();
  }

  /**
   * Sends a command to the mongod that last answered {@link #config}. Returns its reply, if there
   * is one.
   */
  Optional<Document> toPrimary(Document command) {
    return ask(answeredLast, command);
  }

  private static List<Document> of(Document reply) {
    return reply.get("config", Document.class).getList("members", Document.class);
  }

  private Optional<Document> ask(String address, Document command) {
    long tryMillis = Math.max(20, harness.askMillis());
    MongoClient client =
        clients.computeIfAbsent(
            address,
            a ->
                MongoClients.create(
                    MongoClientSettings.builder()
                        .applyConnectionString(
                            new ConnectionString(
                                "mongodb://%s:27017/?directConnection=true&serverSelectionTimeoutMS=50&connectTimeoutMS=500&socketTimeoutMS=2000"
                                    .formatted(a)))
                        // By default the driver retries an unreachable server only twice a second.
                        .applyToServerSettings(server ->
                            server
                                .heartbeatFrequency(tryMillis, TimeUnit.MILLISECONDS)
                                .minHeartbeatFrequency(tryMillis, TimeUnit.MILLISECONDS))
                        .build()));
    try {
      return Optional.of(client.getDatabase("admin").runCommand(command));
    } catch (MongoException e) {
      return Optional.empty(); // not reachable, or not the primary
    }
  }

  @Override
  public void close() {
    clients.values().forEach(MongoClient::close);
    clients.clear();
  }
}
