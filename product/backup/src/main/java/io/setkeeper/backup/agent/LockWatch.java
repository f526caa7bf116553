package io.setkeeper.backup.agent;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.model.Filters;
import io.setkeeper.mongodb.backup.BaseBackupProgress;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.repository.history.OplogBudget;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The watch over what a lock costs the set. It reports the lock and the index builds that wait for
 * it, and says when the lock has reached its limit.
 */
final class LockWatch {
  private static final Logger LOG = LoggerFactory.getLogger(LockWatch.class);
  private static final Duration LOOK = Duration.ofSeconds(1);
  private static final Duration RENEW = Duration.ofSeconds(30);
  private static final long MEGABYTE = 1024 * 1024;
  private static final int MOST_BUILDS = 3;

  /** The limit if the oplog sets none, because nobody writes. A terabyte takes about 3 hours. */
  private static final Duration LONGEST = Duration.ofHours(12);

  private final MongoClient primary;
  private final String pod;
  private final boolean votes;
  private final Consumer<BaseBackupProgress.Lock> report;
  private final InstantSource clock;
  private final Instant from;
  private volatile Optional<OplogBudget> budget = Optional.empty();
  private Instant looked = Instant.MIN;
  private Instant began;
  private Instant reported;
  private String builds = "";
  private boolean hasEnded;
  private boolean hasWarned;

  /**
   * Begins the watch, just before the lock.
   *
   * @param votes whether the member votes. Index builds wait only for such members.
   */
  LockWatch(
      MongoClient primary,
      String pod,
      boolean votes,
      Consumer<BaseBackupProgress.Lock> report,
      InstantSource clock) {
    this.primary = primary;
    this.pod = pod;
    this.votes = votes;
    this.report = report;
    this.clock = clock;
    look();
    this.from = clock.instant();
    this.began = from;
    this.reported = from;
    report(true);
  }

  /** Why the lock must end; empty if it may continue. One thread calls this, again and again. */
  Optional<String> objection() {
    Instant now = clock.instant();
    if (!now.isBefore(looked.plus(LOOK))) {
      look();
    }
    renew(now);
    if (now.isAfter(from.plus(LONGEST))) {
      return Optional.of("the lock has lasted %d hours".formatted(LONGEST.toHours()));
    }
    return budget
        .filter(OplogBudget::isSpent)
        .map(spent ->
            ("half of the primary's oplog of %d MB was written during %d s of the lock, and the"
                    + " member must be able to catch up. Give the members a larger oplog, or"
                    + " use snapshots (docs/concepts/backups.md#the-lock)")
                .formatted(spent.capacity() / MEGABYTE, Duration.between(from, now).toSeconds()));
  }

  /**
   * Takes note that mongod has granted the lock. It first waits for open transactions, and other
   * writes continue meanwhile. So the lock has begun with the last of them.
   */
  synchronized void wasGranted(Instant lastWrite) {
    Instant now = clock.instant();
    if (lastWrite.isAfter(from)) {
      began = lastWrite.isAfter(now) ? now : lastWrite;
    }
  }

  /** Reports the end of the lock, and returns for how long the member has written nothing. */
  synchronized Duration end() {
    report(false);
    hasEnded = true;
    return Duration.between(began, reported);
  }

  private void look() {
    looked = clock.instant();
    try {
      BsonDocument oplog = oplog();
      long size = oplog.getNumber("size").longValue();
      long maxSize = oplog.getNumber("maxSize").longValue();
      boolean isFirst = budget.isEmpty();
      budget =
          Optional.of(
              budget.map(it -> it.after(size, maxSize)).orElse(OplogBudget.of(size, maxSize)));
      if (votes && !isFirst) {
        found(builds());
      }
    } catch (MongoException e) {
      if (!hasWarned && !Thread.currentThread().isInterrupted()) {
        hasWarned = true;
        LOG.warn(
            "The primary's oplog window, which limits the lock's duration, can't be read: {}",
            FailureReason.of(e));
      }
    }
  }

  private BsonDocument oplog() {
    BsonDocument stats =
        primary
            .getDatabase("local")
            .getCollection("oplog.rs", BsonDocument.class)
            .aggregate(List.of(BsonDocument.parse("{$collStats: {storageStats: {}}}")))
            .first();
    if (stats == null) {
      throw new MongoException("it has no oplog");
    }
    return stats.getDocument("storageStats");
  }

  private String builds() {
    BsonDocument ask = new BsonDocument("currentOp", new BsonInt32(1));
    ask.putAll(Filters.exists("command.createIndexes").toBsonDocument());
    return primary
        .getDatabase("admin")
        .runCommand(ask, BsonDocument.class)
        .getArray("inprog", new BsonArray())
        .stream()
        .map(BsonValue::asDocument)
        .map(LockWatch::collection)
        .distinct()
        .sorted()
        .limit(MOST_BUILDS)
        .collect(Collectors.joining(", "));
  }

  /** The namespace of the client's operation is that of the database's commands. */
  private static String collection(BsonDocument operation) {
    String namespace = operation.getString("ns", new BsonString("")).getValue();
    BsonValue name = operation.getDocument("command").get("createIndexes");
    return name instanceof BsonString text
        ? namespace.replaceFirst("\\..*", "") + "." + text.getValue()
        : namespace;
  }

  private synchronized void found(String now) {
    if (!now.equals(builds)) {
      builds = now;
      if (!now.isEmpty()) {
        LOG.warn("The index build on {} waits until this member is unlocked", now);
      }
      report(true);
    }
  }

  private synchronized void renew(Instant now) {
    if (!now.isBefore(reported.plus(RENEW))) {
      report(true);
    }
  }

  private synchronized void report(boolean held) {
    if (!hasEnded) {
      reported = clock.instant();
      report.accept(new BaseBackupProgress.Lock(pod, from, reported, held, held ? builds : ""));
    }
  }
}
