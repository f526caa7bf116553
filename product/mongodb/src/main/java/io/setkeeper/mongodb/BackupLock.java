package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.Replies;
import java.util.List;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonObjectId;
import org.bson.BsonString;
import org.bson.types.ObjectId;

/**
 * The lock on a member whose files a backup copies ({@code fsync} with {@code lock}).
 *
 * <p>A locked member can't vote, and the lock outlives the process that took it (measured). So
 * others must be able to end it, but never the lock of a person. The backup therefore leaves a mark
 * in the member's own database {@code local} before it locks, and its connections have a name of
 * their own for as long as it holds the lock.
 *
 * <p>The mark is in the copied files too, and it stays if the mongod ends while it is locked. There
 * it would make the lock of a person look like that of a backup that has died. So a mark without a
 * lock and without a holder is deleted.
 */
public record BackupLock(Member member) {
  /** The application name of the holder's connections. */
  public static final String HOLDER = "setkeeper-backup-lock";

  private static final String LOCAL = "local";
  private static final String ADMIN = "admin";
  private static final String MARKS = "setkeeper.lock";
  private static final BsonDocument MARK = new BsonDocument("_id", new BsonString("backup"));
  private static final int MARK_MILLIS = 2000;

  /** The marks are on this member only, whatever the set's default write concern is. */
  private static final BsonDocument HERE = new BsonDocument("w", new BsonInt32(1));

  /** The connection to the member. */
  @FunctionalInterface
  public interface Member {
    /**
     * Sends a command.
     *
     * @throws MongoException if it is refused or not answered
     */
    BsonDocument run(String database, BsonDocument command);
  }

  /** The state of a member. */
  public enum State {
    /** No backup has locked it. */
    NONE,
    /** A backup that runs has locked it. */
    HELD,
    /** A backup that does not run any more has locked it. */
    ABANDONED
  }

  /** Whether a backup has locked the member. Deletes the mark of a lock that is gone. */
  public State state() {
    BsonArray marks = marks(MARK);
    if (marks.isEmpty()) {
      return State.NONE;
    }
    BsonDocument operations = operationsOf(HOLDER);
    boolean hasHolder = !operations.getArray("inprog", new BsonArray()).isEmpty();
    if (Replies.flag(operations, "fsyncLock")) {
      return hasHolder ? State.HELD : State.ABANDONED;
    }
    if (!hasHolder) {
      // Only this mark: another backup may be about to lock the member.
      delete(marks.getFirst().asDocument());
    }
    return State.NONE;
  }

  /**
   * Writes all data into the files and locks the member, on a connection that is named {@link
   * #HOLDER}.
   *
   * @throws MongoException if the member can't be locked. If somebody else has locked it, the mark
   *     can't be written.
   */
  public void take(boolean isPrimary) {
    BsonDocument own = MARK.clone().append("lock", new BsonObjectId(new ObjectId()));
    mark(isPrimary ? own.append("primary", BsonBoolean.TRUE) : own);
    try {
      var _ =
          member.run(
              ADMIN, new BsonDocument("fsync", new BsonInt32(1)).append("lock", BsonBoolean.TRUE));
    } catch (MongoException e) {
      try {
        // Without an answer, the lock may be taken later. With the mark, others can end it.
        var _ = end(Failures.answered(e));
      } catch (MongoException again) {
        e.addSuppressed(again);
      }
      throw e;
    }
  }

  /**
   * Unlocks the member, however often it was locked.
   *
   * @return whether it was still locked; if not, the files may have changed
   */
  public boolean release() {
    return end(true);
  }

  private boolean end(boolean forGood) {
    // The driver sends nothing on an interrupted thread.
    boolean interrupted = Thread.interrupted();
    try {
      boolean wasLocked = unlock();
      if (forGood) {
        deleteMark();
      }
      return wasLocked;
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private boolean unlock() {
    boolean wasLocked = false;
    try {
      long count;
      do {
        BsonDocument unlock = new BsonDocument("fsyncUnlock", new BsonInt32(1));
        count = Replies.integer(member.run(ADMIN, unlock), "lockCount", 0);
        wasLocked = true;
      } while (count > 0);
    } catch (MongoException e) {
      if (!Failures.answered(e)) {
        throw e;
      }
      // It is not locked (recorded: fsync_lock).
    }
    return wasLocked;
  }

  /** Deletes the mark from a member that is not locked, such as a mongod on copied files. */
  public void deleteMark() {
    delete(MARK);
  }

  /** Whether copied files are those of a locked primary. */
  public boolean wasOnPrimary() {
    return !marks(MARK.clone().append("primary", BsonBoolean.TRUE)).isEmpty();
  }

  BsonArray marks(BsonDocument filter) {
    BsonDocument find = new BsonDocument("find", new BsonString(MARKS)).append("filter", filter);
    return member.run(LOCAL, find).getDocument("cursor").getArray("firstBatch");
  }

  BsonDocument operationsOf(String application) {
    return member.run(
        ADMIN,
        new BsonDocument("currentOp", new BsonInt32(1))
            .append("$all", BsonBoolean.TRUE)
            .append("appName", new BsonString(application)));
  }

  void mark(BsonDocument own) {
    BsonDocument id = new BsonDocument("_id", own.get("_id"));
    BsonDocument mark =
        new BsonDocument("q", id).append("u", own).append("upsert", BsonBoolean.TRUE);
    BsonDocument reply =
        member.run(
            LOCAL,
            new BsonDocument("update", new BsonString(MARKS))
                .append("updates", new BsonArray(List.of(mark)))
                .append("writeConcern", HERE)
                .append("maxTimeMS", new BsonInt64(MARK_MILLIS)));
    if (reply.get("writeErrors") instanceof BsonArray errors) {
      throw new MongoException(errors.getFirst().asDocument().getString("errmsg").getValue());
    }
  }

  void delete(BsonDocument which) {
    BsonDocument mark = new BsonDocument("q", which).append("limit", new BsonInt32(0));
    var _ =
        member.run(
            LOCAL,
            new BsonDocument("delete", new BsonString(MARKS))
                .append("deletes", new BsonArray(List.of(mark)))
                .append("writeConcern", HERE)
                .append("maxTimeMS", new BsonInt64(MARK_MILLIS)));
  }
}
