package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.CurrentOperations;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.Replies;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonNull;
import org.bson.BsonValue;

/**
 * A step-down that interrupts no retryable write and no commit.
 *
 * <p>A step-down interrupts the writes that are applied and wait for a majority. Their drivers send
 * them again, and a successor that does not know their sessions applies them again. So the primary
 * first admits no new operation, and finishes those that it has admitted:
 *
 * <ul>
 *   <li>An operation that waits for admission has done nothing, so its retry is its first attempt.
 *   <li>An admitted batch runs to its end. Replication and administrative commands need no
 *       admission.
 *   <li>A commit needs none either. So an open transaction counts until it has ended, or until its
 *       next statement waits for admission. The step-down then aborts it.
 *   <li>An admitted write may wait for a document or a lock of such a transaction. Neither could
 *       end, so the queue opens for a moment, and the drain begins again.
 * </ul>
 *
 * <p>MongoDB has this queue from 8.0 on. A lock ({@code fsync}) can't replace it: it stops batches
 * in their middle, and keeps applied writes from being acknowledged (measured).
 *
 * <p>The queue's size lasts only as long as the process. So only a mongod whose pod terminates may
 * be drained: it can't stay closed, even if the caller dies.
 */
public final class WriteDrain {
  /** The longest wait for admitted writes. Clients can't read from the primary meanwhile. */
  static final Duration LONGEST = Duration.ofSeconds(5);

  private static final String TICKETS = "ingressAdmissionControllerTicketPoolSize";
  private static final int DEFAULT_TICKETS = 1_000_000;
  private static final Duration PAUSE = Duration.ofMillis(20);

  /** A list is no snapshot: it can miss a transaction whose statement begins meanwhile. */
  private static final int QUIET_LISTS = 3;

  /** A conflict with another admitted write is over before this many lists. */
  private static final int BLOCKED_LISTS = 5;

  private static final String WRITES =
      """
      [{$currentOp: {allUsers: true, idleSessions: true}},
       {$match: {$or: [{transaction: {$exists: true}}, {"command.txnNumber": {$exists: true}}]}},
       {$project: {type: 1, writeConflicts: 1, waitingForLock: 1, queue: "$currentQueue.name",
                   session: {$ifNull: ["$lsid.id", "$command.lsid.id"]}}}]
      """;

  /**
   * The outcome of the step-down.
   *
   * @param risk why it may have interrupted writes; empty if it has not
   */
  public record Result(Outcome outcome, Optional<String> risk) {}

  private WriteDrain() {}

  /** Steps down, also if writes are left: the end of the mongod would interrupt more of them. */
  static Result stepDown(Commands mongod, Duration longest) {
    int tickets;
    try {
      BsonDocument get =
          new BsonDocument("getParameter", new BsonInt32(1)).append(TICKETS, new BsonInt32(1));
      long found = Replies.integer(mongod.ask("admin", get), TICKETS, 0);
      // No tickets are what a sidecar has left that died during a drain.
      tickets = found > 0 ? (int) found : DEFAULT_TICKETS;
    } catch (MongoException e) {
      String why = "mongod can't block new writes, which needs MongoDB 8.0: " + Failures.words(e);
      return new Result(ReplSetCommands.stepDown(mongod), Optional.of(why));
    }
    try {
      Optional<String> risk = drain(mongod, tickets, longest);
      return new Result(ReplSetCommands.stepDown(mongod), risk);
    } finally {
      var _ = mongod.attempt(admit(tickets), Failures::outcome);
    }
  }

  private static Optional<String> drain(Commands mongod, int tickets, Duration longest) {
    long end = System.nanoTime() + longest.toNanos();
    try {
      mongod.execute("admin", admit(0));
      int quiet = 0;
      int blocked = 0;
      while (quiet < QUIET_LISTS) {
        LockSupport.parkNanos(PAUSE.toNanos());
        List<BsonDocument> writes = CurrentOperations.read(mongod, WRITES);
        long left = unfinished(writes);
        quiet = left == 0 ? quiet + 1 : 0;
        if (left > 0 && System.nanoTime() - end >= 0) {
          return Optional.of(
              "writes or transactions have not finished within %d s: %d"
                  .formatted(longest.toSeconds(), left));
        }
        blocked = isBlocked(writes) ? blocked + 1 : 0;
        if (blocked == BLOCKED_LISTS) {
          mongod.execute("admin", admit(tickets));
          LockSupport.parkNanos(PAUSE.toNanos());
          mongod.execute("admin", admit(0));
          blocked = 0;
        }
      }
      return Optional.empty();
    } catch (MongoException e) {
      return Optional.of(
          "mongod has not confirmed that its writes have finished: " + Failures.words(e));
    }
  }

  private static long unfinished(List<BsonDocument> writes) {
    Set<BsonValue> held = heldSessions(writes);
    return writes.stream()
        .filter(it -> isIdle(it) ? !held.contains(session(it)) : !isHeld(it))
        .count();
  }

  /** Whether an admitted write may wait for a transaction whose next statement is held. */
  private static boolean isBlocked(List<BsonDocument> writes) {
    Set<BsonValue> held = heldSessions(writes);
    return writes.stream().anyMatch(it -> isIdle(it) && held.contains(session(it)))
        && writes.stream()
            .filter(it -> !isIdle(it) && !isHeld(it))
            .anyMatch(it ->
                Replies.integer(it, "writeConflicts", 0) > 0 || Replies.flag(it, "waitingForLock"));
  }

  private static Set<BsonValue> heldSessions(List<BsonDocument> writes) {
    return writes.stream()
        .filter(WriteDrain::isHeld)
        .map(WriteDrain::session)
        .collect(Collectors.toSet());
  }

  private static boolean isHeld(BsonDocument write) {
    return Replies.text(write, "queue").orElse("").equals("ingress");
  }

  /** Whether this is a transaction between two statements. */
  private static boolean isIdle(BsonDocument write) {
    return Replies.text(write, "type").orElse("").equals("idleSession");
  }

  private static BsonValue session(BsonDocument write) {
    return write.get("session", BsonNull.VALUE);
  }

  private static BsonDocument admit(int tickets) {
    return new BsonDocument("setParameter", new BsonInt32(1))
        .append(TICKETS, new BsonInt32(tickets));
  }
}
