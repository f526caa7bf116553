package io.setkeeper.e2e.history;

import static com.mongodb.client.model.Filters.eq;
import static com.mongodb.client.model.Filters.in;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.mongodb.MongoException;
import com.mongodb.ReadConcern;
import com.mongodb.ReadPreference;
import com.mongodb.TransactionOptions;
import com.mongodb.WriteConcern;
import com.mongodb.client.ChangeStreamIterable;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.UpdateOptions;
import com.mongodb.client.model.Updates;
import com.mongodb.event.CommandListener;
import com.mongodb.event.CommandStartedEvent;
import io.setkeeper.e2e.history.Event.End;
import io.setkeeper.e2e.history.Event.Outcome;
import io.setkeeper.e2e.history.Event.Read;
import io.setkeeper.e2e.history.Event.Write;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.bson.Document;
import org.bson.conversions.Bson;

/**
 * One client of the lists, for one thread, with its own driver and so its own view of the set. The
 * driver retries a write or a commit once, as it does for an application.
 */
public final class Client implements AutoCloseable {
  /** The field with a list's last number. A change event has it under the same name each time. */
  static final String LAST = "last";

  /** The key of a list without numbers. */
  static final String BARRIER = "barrier";

  private static final String NUMBERS = "numbers";
  private static final int NO_SUCH_TRANSACTION = 251;
  private static final UpdateOptions UPSERT = new UpdateOptions().upsert(true);

  private final AtomicReference<String> member = new AtomicReference<>("");
  private final MongoClient driver;
  private final MongoCollection<Document> lists;
  private final WriteConcern concern;

  Client(Binding binding, WriteConcern concern) {
    this.concern = concern;
    this.driver = connect(binding, member);
    this.lists = driver.getDatabase("shop").getCollection("lists").withWriteConcern(concern);
  }

  /** A dead machine closes no socket. Without short time-outs, a client would miss the failover. */
  private static MongoClient connect(Binding binding, AtomicReference<String> member) {
    CommandListener listener =
        new CommandListener() {
          @Override
          public void commandStarted(CommandStartedEvent event) {
            String host = event.getConnectionDescription().getServerAddress().getHost();
            member.set(host.split("\\.", 2)[0]);
          }
        };
    return MongoClients.create(
        binding
            .settings()
            .retryWrites(true)
            .addCommandListener(listener)
            .applyToSocketSettings(s -> s.connectTimeout(2, SECONDS).readTimeout(3, SECONDS))
            .applyToServerSettings(s -> s.heartbeatFrequency(1, SECONDS))
            .applyToClusterSettings(c -> c.serverSelectionTimeout(10, SECONDS))
            .build());
  }

  /**
   * Appends to one list. An error leaves the outcome unknown: even a refusal may be the answer to
   * the retry of a write that was applied.
   */
  Write append(long number, String key) {
    long start = begin();
    try {
      lists.updateOne(eq(key), appending(number), UPSERT);
      return write(start, number, List.of(key), Outcome.ACKNOWLEDGED, "");
    } catch (MongoException e) {
      return write(start, number, List.of(key), Outcome.UNKNOWN, e.toString());
    }
  }

  private static Bson appending(long number) {
    return Updates.combine(Updates.push(NUMBERS, number), Updates.set(LAST, number));
  }

  /** Appends to several lists in a transaction, and commits or aborts it. */
  Write transact(long number, List<String> keys, boolean commits) {
    long start = begin();
    boolean isCommitSent = false;
    try (ClientSession session = driver.startSession()) {
      session.startTransaction(snapshot(concern));
      for (String key : keys) {
        lists.updateOne(session, eq(key), appending(number), UPSERT);
      }
      if (!commits) {
        session.abortTransaction();
        return write(start, number, keys, Outcome.FAILED, "aborted by the client");
      }
      isCommitSent = true;
      session.commitTransaction();
      return write(start, number, keys, Outcome.ACKNOWLEDGED, "");
    } catch (MongoException e) {
      return write(start, number, keys, outcome(isCommitSent, e), e.toString());
    }
  }

  /**
   * Returns the outcome of a transaction with an error. It has failed for certain if no commit was
   * sent, or if mongod answers that the application may run it again.
   */
  static Outcome outcome(boolean isCommitSent, MongoException error) {
    boolean isAborted =
        error.getCode() == NO_SUCH_TRANSACTION
            && error.hasErrorLabel(MongoException.TRANSIENT_TRANSACTION_ERROR_LABEL)
            && !error.hasErrorLabel(MongoException.UNKNOWN_TRANSACTION_COMMIT_RESULT_LABEL);
    return !isCommitSent || isAborted ? Outcome.FAILED : Outcome.UNKNOWN;
  }

  /** Reads one list with the read concern "majority". */
  Read read(String key, ReadPreference from) {
    long start = begin();
    var majority = lists.withReadConcern(ReadConcern.MAJORITY).withReadPreference(from);
    return read(start, List.of(key), byKey(majority.find(eq(key))));
  }

  /** Reads several lists in a transaction. */
  Read readTogether(List<String> keys) {
    long start = begin();
    return read(start, keys, inSnapshot(in("_id", keys)));
  }

  /** Reads all lists, after a write that a majority has acknowledged. */
  End readAll() {
    long start = begin();
    awaitMajority();
    return new End(start, inSnapshot(new Document()));
  }

  /** Writes a list without numbers. This creates the collection, which a transaction can't do. */
  void awaitMajority() {
    lists
        .withWriteConcern(WriteConcern.MAJORITY)
        .updateOne(eq(BARRIER), Updates.inc("count", 1), UPSERT);
  }

  /** What a transaction reads is majority-committed only after a commit with "majority". */
  private Map<String, List<Long>> inSnapshot(Bson filter) {
    try (ClientSession session = driver.startSession()) {
      session.startTransaction(snapshot(WriteConcern.MAJORITY));
      Map<String, List<Long>> found = byKey(lists.find(session, filter));
      session.commitTransaction();
      return found;
    }
  }

  private static TransactionOptions snapshot(WriteConcern concern) {
    return TransactionOptions.builder()
        .readConcern(ReadConcern.SNAPSHOT)
        .writeConcern(concern)
        .build();
  }

  ChangeStreamIterable<Document> changes() {
    return lists.watch().maxAwaitTime(1, SECONDS);
  }

  /** Returns the lists in these documents. */
  public static Map<String, List<Long>> byKey(Iterable<Document> documents) {
    Map<String, List<Long>> found = new TreeMap<>();
    for (Document it : documents) {
      // The oplog appends at an index, so a restore that lacks an entry leaves a null in its place.
      found.put(
          it.getString("_id"),
          it.getList(NUMBERS, Long.class, List.of()).stream().filter(Objects::nonNull).toList());
    }
    return found;
  }

  private long begin() {
    member.set("");
    return System.currentTimeMillis();
  }

  private Write write(long start, long number, List<String> keys, Outcome outcome, String reason) {
    return new Write(start, System.currentTimeMillis(), number, keys, outcome, asked(), reason);
  }

  private Read read(long start, List<String> keys, Map<String, List<Long>> found) {
    keys.forEach(key -> found.putIfAbsent(key, List.of()));
    return new Read(start, System.currentTimeMillis(), asked(), found);
  }

  private String asked() {
    return String.valueOf(member.get());
  }

  @Override
  public void close() {
    driver.close();
  }
}
