package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.join.StandbySync;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.Replies;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.bson.BsonDocument;
import org.bson.BsonString;

/** The member whose oplog a secondary reads. */
final class SyncSource {
  private SyncSource() {}

  /** The sync sources that a mongod knows from heartbeats; empty if it does not answer. */
  static Optional<StandbySync.Status> status(Commands mongod) {
    try {
      BsonDocument status = mongod.ask("replSetGetStatus");
      BsonDocument sync = Replies.section(status, "initialSyncStatus");
      return Optional.of(
          new StandbySync.Status(
              Replies.documents(status, "members")
                  .filter(member -> sourceId(member) >= 0)
                  .collect(Collectors.toMap(Replies::memberId, SyncSource::sourceId)),
              Replies.integer(sync, "failedInitialSyncAttempts", 0),
              (double) Replies.integer(sync, "approxTotalBytesCopied", 0)
                  / Math.max(1, Replies.integer(sync, "approxTotalDataSize", 0))));
    } catch (MongoException e) {
      return Optional.empty();
    }
  }

  /** Whether a mongod has found no member whose oplog it can follow; empty without an answer. */
  static Optional<Boolean> isTooStale(Commands mongod) {
    try {
      return Optional.of(Replies.flag(mongod.ask("replSetGetStatus"), "tooStale"));
    } catch (MongoException e) {
      return Optional.empty();
    }
  }

  /**
   * Makes a member without a vote sync from one that may be slightly behind it.
   *
   * <p>A secondary drops a new source within milliseconds unless that is ahead of it, so a single
   * request rarely holds (measured). But if it chooses the same source twice in a row, it first
   * waits up to a second (source: bgsync.cpp), in which that source can overtake it. So the request
   * is repeated until one arrives while the member is trying that source. An initial sync gets only
   * one, because each uses up an attempt.
   */
  static Outcome insist(Commands mongod, HostPort to) {
    try {
      boolean isSecondary = Replies.integer(mongod.ask("replSetGetStatus"), "myState", -1) == 2;
      long start = System.nanoTime();
      while (!Replies.text(request(mongod, to), "prevSyncTarget").equals(Optional.of(to.toString()))
          && isSecondary
          && System.nanoTime() - start < TimeUnit.SECONDS.toNanos(1)) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
      }
      return new Outcome.Done();
    } catch (MongoException e) {
      return Failures.outcome(e);
    }
  }

  private static BsonDocument request(Commands mongod, HostPort to) {
    return mongod.ask("admin", new BsonDocument("replSetSyncFrom", new BsonString(to.toString())));
  }

  private static int sourceId(BsonDocument member) {
    return (int) Replies.integer(member, "syncSourceId", -1);
  }

  /**
   * Makes a secondary that syncs from one member sync from another.
   *
   * @param from the {@code _id} of the member to leave
   * @return empty if it does not sync from that member
   */
  static Optional<Outcome> change(Commands secondary, int from, HostPort to) {
    try {
      BsonDocument status = secondary.ask("replSetGetStatus");
      if (sourceId(status) != from) {
        return Optional.empty();
      }
      BsonDocument ignored = request(secondary, to);
      return Optional.of(new Outcome.Done());
    } catch (MongoException e) {
      return Optional.of(Failures.outcome(e));
    }
  }
}
