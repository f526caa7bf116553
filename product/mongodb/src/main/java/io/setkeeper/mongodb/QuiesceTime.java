package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.CurrentOperations;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.Replies;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;

/**
 * The quiesce period, for which a mongod runs on after SIGTERM.
 *
 * <p>In this period, it refuses {@code hello} and finishes operations that have begun. It takes 15
 * s, even if there are none (recorded: quiesce). From 4.4 on, drivers learn of it at once and send
 * their next operation elsewhere. So unless a client runs a long operation, a moment is enough.
 */
final class QuiesceTime {
  /** Enough time for short operations, and for drivers to learn of the shutdown. */
  static final Duration MOMENT = Duration.ofSeconds(2);

  private static final Set<String> HELLO = Set.of("hello", "isMaster", "ismaster");

  private QuiesceTime() {}

  /** Shortens the period of a mongod that has not received SIGTERM yet. */
  static Outcome shorten(Commands mongod) {
    try {
      Optional<BsonDocument> busy = clientsOperations(mongod).findFirst();
      if (busy.isPresent()) {
        return new Outcome.Refused(
            "a client's operation has run for %d s"
                .formatted(Replies.integer(busy.get(), "secs_running", 0)));
      }
      BsonDocument ignored =
          mongod.ask(
              "admin",
              new BsonDocument("setParameter", new BsonInt32(1))
                  .append(
                      "shutdownTimeoutMillisForSignaledShutdown",
                      new BsonInt32((int) MOMENT.toMillis())));
      return new Outcome.Done();
    } catch (MongoException e) {
      return Failures.outcome(e);
    }
  }

  /** The operations of clients that have run for a second or more. */
  private static Stream<BsonDocument> clientsOperations(Commands mongod) {
    BsonDocument running =
        mongod.ask(
            "admin",
            new BsonDocument("currentOp", new BsonInt32(1))
                .append("active", BsonBoolean.TRUE)
                .append("secs_running", new BsonDocument("$gte", new BsonInt32(1))));
    return running.getArray("inprog").stream()
        .map(operation -> operation.asDocument())
        .filter(QuiesceTime::isClients);
  }

  /**
   * Whether an operation comes from a driver, and is neither its heartbeat nor a request of another
   * member.
   */
  private static boolean isClients(BsonDocument operation) {
    String driver =
        operation
            .getDocument("clientMetadata", new BsonDocument())
            .getDocument("driver", new BsonDocument())
            .getString("name", new BsonString(""))
            .getValue();
    boolean isHello =
        operation.getDocument("command", new BsonDocument()).keySet().stream()
            .anyMatch(HELLO::contains);
    return CurrentOperations.isClientsDriver(driver) && !isHello;
  }
}
