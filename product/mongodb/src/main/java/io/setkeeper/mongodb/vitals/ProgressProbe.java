package io.setkeeper.mongodb.vitals;

import static io.setkeeper.mongodb.connection.Replies.flag;
import static io.setkeeper.mongodb.connection.Replies.integer;
import static io.setkeeper.mongodb.connection.Replies.section;

import com.mongodb.MongoException;
import io.setkeeper.core.stall.ProgressSample;
import io.setkeeper.core.stall.ProgressSample.Activity;
import io.setkeeper.core.stall.ProgressSample.Calls;
import io.setkeeper.core.stall.ProgressSample.Io;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.Replies;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonTimestamp;

/**
 * A probe of a mongod's progress. It reads counters from memory, which mongod reports also while
 * its disk has stalled (measured on 5.0, 8.0 and 8.3).
 *
 * @param isLockedByBackup whether a lock of this mongod is that of Setkeeper's backup
 */
public record ProgressProbe(Commands mongod, BooleanSupplier isLockedByBackup) {
  /** The sections that are large, or that may wait for a lock. */
  private static final List<String> UNUSED_SECTIONS =
      List.of(
          "metrics",
          "tcmalloc",
          "locks",
          "network",
          "queues",
          "transactions",
          "oplogTruncation",
          "defaultRWConcern",
          "extra_info",
          "mem",
          "indexStats",
          "electionMetrics",
          "security",
          "shardingStatistics");

  private static final BsonDocument INDEX_BUILDS =
      BsonDocument.parse(
          "{currentOp: 1, active: true, desc: {$regex: '^IndexBuildsCoordinator', $options: ''}}");

  /** mongod ignores {@code j: true} for the database local, but syncs its journal every 100 ms. */
  private static final BsonDocument TEST_WRITE =
      BsonDocument.parse(
          "{update: 'setkeeper.progress', writeConcern: {w: 1},"
              + " updates: [{q: {_id: 'test'}, u: {$inc: {count: 1}}, upsert: true}]}");

  private static final Duration POLL = Duration.ofMillis(60);
  private static final Duration LONGEST_TEST = Duration.ofMillis(1500);

  /**
   * Takes a sample.
   *
   * @param withActivity whether to ask for locks and index builds
   * @param withFreeSpace whether to ask for the free space, which waits for a stalled volume
   */
  public ProgressSample sample(boolean withActivity, boolean withFreeSpace) {
    BsonDocument status;
    try {
      status = serverStatus();
    } catch (MongoException e) {
      if (Failures.refusedTheConnection(e)) {
        return new ProgressSample.NotListening();
      }
      return Failures.timedOut(e) ? new ProgressSample.TimedOut() : new ProgressSample.Failed();
    }
    BsonDocument repl = section(status, "repl");
    Optional<Io> io = io(status);
    return new ProgressSample.Answered(
        flag(repl, "isWritablePrimary") || flag(repl, "ismaster") || flag(repl, "secondary"),
        io,
        integer(section(status, "connections"), "available", 1) > 0,
        section(section(repl, "lastWrite"), "majorityOpTime").get("ts") instanceof BsonTimestamp ts
            ? OptionalLong.of(ts.getValue())
            : OptionalLong.empty(),
        withActivity ? activity() : Optional.empty(),
        io.filter(_ -> withFreeSpace)
            .flatMap(_ -> new VitalsProbe(mongod).disk())
            .map(it -> new ProgressSample.Space(it.totalBytes(), it.freeBytes())),
        Map.of());
  }

  /**
   * Tests whether the mongod makes a write durable now, and returns how long its journal syncs
   * took. Empty if none completes in time. The write goes to the member's own database local.
   */
  public Optional<Duration> testWrite() {
    try {
      Optional<Io> before = io(serverStatus());
      if (before.isEmpty()) {
        return Optional.empty();
      }
      var _ = mongod.ask("local", TEST_WRITE);
      long end = System.nanoTime() + LONGEST_TEST.toNanos();
      Optional<Duration> latency;
      do {
        Thread.sleep(POLL);
        latency = io(serverStatus()).flatMap(it -> it.syncLatencySince(before.get()));
      } while (latency.isEmpty() && System.nanoTime() - end < 0);
      return latency;
    } catch (MongoException _) {
      return Optional.empty();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private Optional<Activity> activity() {
    try {
      BsonDocument operations = mongod.askRaw("admin", INDEX_BUILDS);
      if (!flag(operations, "fsyncLock")) {
        boolean builds = Replies.documents(operations, "inprog").findAny().isPresent();
        return Optional.of(builds ? Activity.INDEX_BUILD : Activity.NONE);
      }
      if (isLockedByBackup.getAsBoolean()) {
        return Optional.of(Activity.BACKUP_LOCK);
      }
      // A backup may have released its lock between the two questions.
      return Optional.of(Activity.USER_LOCK)
          .filter(_ -> flag(mongod.askRaw("admin", INDEX_BUILDS), "fsyncLock"));
    } catch (MongoException _) {
      return Optional.empty();
    }
  }

  private BsonDocument serverStatus() {
    BsonDocument command = new BsonDocument("serverStatus", new BsonInt32(1));
    UNUSED_SECTIONS.forEach(section -> command.append(section, new BsonInt32(0)));
    return mongod.askRaw("admin", command);
  }

  private static Optional<Io> io(BsonDocument status) {
    BsonDocument engine = section(status, "wiredTiger");
    BsonDocument log = section(engine, "log");
    long syncs = integer(log, "log sync operations", -1);
    if (syncs < 0) {
      return Optional.empty();
    }
    BsonDocument started = section(engine, "connection");
    BsonDocument active = section(engine, "thread-state");
    // The counter of a running checkpoint has moved in 7.1.
    long checkpoint =
        Replies.document(engine, "checkpoint")
            .map(it -> integer(it, "progress state", 0))
            .orElseGet(() ->
                integer(
                    section(engine, "transaction"), "transaction checkpoint currently running", 0));
    return Optional.of(
        new Io(
            syncs,
            Duration.of(integer(log, "log sync time duration (usecs)", 0), ChronoUnit.MICROS),
            integer(log, "log bytes written", 0),
            integer(section(engine, "block-manager"), "bytes written", 0),
            checkpoint != 0,
            calls(started, active, "read"),
            calls(started, active, "write"),
            calls(started, active, "fsync")));
  }

  /** WiredTiger counts a call when it starts. */
  private static Calls calls(BsonDocument started, BsonDocument active, String kind) {
    long running = integer(active, "active filesystem " + kind + " calls", 0);
    return new Calls(integer(started, "total " + kind + " I/Os", 0) - running, running);
  }
}
