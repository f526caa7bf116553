package io.setkeeper.testkit;

import com.mongodb.ClientSessionOptions;
import com.mongodb.TransactionOptions;
import com.mongodb.WriteConcern;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.bson.Document;
import org.bson.types.MaxKey;

/**
 * Accounts, and a ledger of the transfers between them. Each transfer is a transaction between the
 * lower and the upper half of the accounts, so it spans two shards after {@link #moveHalfTo}. The
 * ledger is not sharded.
 */
public final class Bank {
  public static final String DATABASE = "bank";

  private static final int ACCOUNTS = 100;
  private static final int HALF = ACCOUNTS / 2;
  private static final long OPENING_BALANCE = 1000;

  /** The sum of all balances, at any time. */
  public static final long SUM = ACCOUNTS * OPENING_BALANCE;

  private final MongoClient client;
  private final MongoCollection<Document> accounts;
  private final MongoCollection<Document> ledger;

  /**
   * The bank at one point in time.
   *
   * @param sum the sum of all balances
   * @param wrongAccounts the accounts whose balance does not follow from the ledger
   * @param transfers the numbers of the transfers in the ledger, by writer
   */
  public record Audit(long sum, List<Integer> wrongAccounts, Map<String, List<Long>> transfers) {
    public List<Long> transfersOf(String writer) {
      return transfers.getOrDefault(writer, List.of());
    }
  }

  /** The bank of a client, which the caller closes. */
  public Bank(MongoClient client) {
    this.client = client;
    MongoDatabase database = client.getDatabase(DATABASE).withWriteConcern(WriteConcern.MAJORITY);
    this.accounts = database.getCollection("accounts");
    this.ledger = database.getCollection("ledger");
  }

  /** Creates the accounts and the ledger. */
  public void open() {
    client.getDatabase(DATABASE).createCollection(ledger.getNamespace().getCollectionName());
    accounts.insertMany(
        IntStream.range(0, ACCOUNTS)
            .mapToObj(id -> new Document("_id", id).append("balance", OPENING_BALANCE))
            .toList());
  }

  /** Shards the accounts, and moves their upper half to a shard. */
  public void moveHalfTo(String shard) {
    MongoDatabase admin = client.getDatabase("admin");
    String name = accounts.getNamespace().getFullName();
    admin.runCommand(new Document("shardCollection", name).append("key", new Document("_id", 1)));
    admin.runCommand(
        new Document("moveRange", name)
            .append("min", new Document("_id", HALF))
            .append("max", new Document("_id", new MaxKey()))
            .append("toShard", shard));
  }

  /** Returns the number of accounts on each shard that has some. */
  public Map<String, Integer> accountsByShard() {
    Map<String, Integer> counts = new TreeMap<>();
    accounts
        .find()
        .explain()
        .get("executionStats", Document.class)
        .get("executionStages", Document.class)
        .getList("shards", Document.class)
        .forEach(shard -> counts.put(shard.getString("shardName"), shard.getInteger("nReturned")));
    return counts;
  }

  /** Makes a writer's transfer with this number. The driver repeats it after a transient error. */
  public void transfer(String writer, long number) {
    int from = (int) (number % HALF);
    int to = HALF + (int) (number * 7 % HALF);
    long amount = 1 + number % 19;
    Document entry =
        new Document("writer", writer)
            .append("number", number)
            .append("from", from)
            .append("to", to)
            .append("amount", amount);
    try (ClientSession session = client.startSession()) {
      session.withTransaction(
          () -> {
            accounts.updateOne(session, Filters.eq(from), Updates.inc("balance", -amount));
            accounts.updateOne(session, Filters.eq(to), Updates.inc("balance", amount));
            return ledger.insertOne(session, new Document(entry));
          },
          TransactionOptions.builder().writeConcern(WriteConcern.MAJORITY).build());
    }
  }

  /** Compares the balances with the ledger. It reads one snapshot, so writers may continue. */
  public Audit audit() {
    Map<Integer, Long> excess = new TreeMap<>();
    IntStream.range(0, ACCOUNTS).forEach(id -> excess.put(id, -OPENING_BALANCE));
    Map<String, List<Long>> transfers = new TreeMap<>();
    long sum = 0;
    try (ClientSession session =
        client.startSession(ClientSessionOptions.builder().snapshot(true).build())) {
      for (Document account : accounts.find(session)) {
        sum += account.getLong("balance");
        excess.merge(account.getInteger("_id"), account.getLong("balance"), Long::sum);
      }
      for (Document entry : ledger.find(session)) {
        excess.merge(entry.getInteger("from"), entry.getLong("amount"), Long::sum);
        excess.merge(entry.getInteger("to"), -entry.getLong("amount"), Long::sum);
        transfers
            .computeIfAbsent(entry.getString("writer"), _ -> new ArrayList<>())
            .add(entry.getLong("number"));
      }
    }
    excess.values().removeIf(amount -> amount == 0);
    return new Audit(sum, List.copyOf(excess.keySet()), transfers);
  }

  /** Returns the numbers of a writer's transfers that the ledger has now. */
  List<Long> transfersOf(String writer) {
    return ledger
        .find(Filters.eq("writer", writer))
        .map(entry -> entry.getLong("number"))
        .into(new ArrayList<>());
  }
}
