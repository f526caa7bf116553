package io.setkeeper.backup.mongod;

import io.setkeeper.backup.oplog.DecidedEntries;
import io.setkeeper.backup.oplog.LaterEntries;
import io.setkeeper.core.backup.FileOptions;
import io.setkeeper.core.backup.OplogLimit;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.SeedRequests;
import io.setkeeper.mongodb.connection.Replies;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.bson.BsonString;

/**
 * A base backup that was recovered for a member of its own, running replica set. Its mongods are
 * never primary, so the files get no write that the set lacks. See {@link
 * io.setkeeper.core.backup.SeedSafety}.
 *
 * @param alone the standalone mongod that has the files open
 * @param last the last entry of their oplog
 */
public record SeededFiles(Restoration restoration, CloneMongod alone, OpTime last)
    implements AutoCloseable {
  /** The size of a collection that is validated in about a second. */
  private static final long SMALL = 64L << 20;

  /** The share by which the statistics of a larger collection may differ from the primary's. */
  private static final double TOLERANCE = 0.01;

  /**
   * The state of the set that a member stores outside the oplog.
   *
   * @param primary the primary's index in the config's members
   */
  public record Identity(BsonDocument config, long term, long primary) {}

  /**
   * Applies entries to a base backup, or to files that this method has recovered before.
   *
   * @param isBaseBackup whether this method has not seen the files yet
   * @throws InitialSyncNeeded if they don't suit the member's options, or if an index build or a
   *     prepared transaction is open at their end
   */
  public static SeededFiles recover(
      Restoration restoration, OpTime from, LaterEntries later, boolean isBaseBackup)
      throws InterruptedException {
    Consumer<CloneMongod> check = isBaseBackup ? it -> checkOptions(restoration, it) : _ -> {};
    OpTime last =
        MemberRecovery.replayAsSecondary(restoration, from, new DecidedEntries(later), check)
            .last();
    return new SeededFiles(restoration, restoration.open(), last);
  }

  /** A user who has changed an option replaces the members to apply it to their data. */
  private static void checkOptions(Restoration restoration, CloneMongod alone) {
    FileOptions options = restoration.options();
    Optional<String> mismatch = new TableSettings(alone).mismatch(options);
    if (mismatch.isPresent()) {
      throw new InitialSyncNeeded(
          "the base backup does not match mongod's options: " + mismatch.get());
    }
    OplogLimit limit = OplogTrim.limit(alone, restoration.files());
    if (limit.possible(options) != limit.wanted(options)) {
      throw new InitialSyncNeeded(
          "the base backup's oplog can't be resized to --oplogSize=" + limit.wanted(options));
    }
  }

  /**
   * Validates the collections whose count or size the replay has left outdated, which corrects
   * them. For a large one, that takes longer than all other steps, so it may differ a little.
   *
   * @param ofPrimary the primary's reply to collStats
   */
  public void correctCounts(
      Function<Collections.Collection, BsonDocument> ofPrimary, boolean onlySmall) {
    restoration.validate(
        alone,
        it -> {
          BsonDocument own =
              alone.run(it.database(), new BsonDocument("collStats", new BsonString(it.name())));
          return isOutdated(own, ofPrimary.apply(it), onlySmall);
        });
  }

  static boolean isOutdated(BsonDocument own, BsonDocument primary, boolean onlySmall) {
    boolean isSmall = Replies.integer(own, "size", 0) < SMALL;
    for (String field : List.of("count", "size")) {
      long expected = Replies.integer(primary, field, 0);
      if (Math.abs(Replies.integer(own, field, 0) - expected)
          > (isSmall ? 0 : expected * TOLERANCE)) {
        return isSmall || !onlySmall;
      }
    }
    return false;
  }

  /** Replaces what the files have of the member that was backed up, and stops the mongod. */
  public void finish(Identity identity) throws InterruptedException {
    MemberRecovery.checkEndsAt(alone, last);
    for (String name :
        List.of("replset.election", "replset.initialSyncId", SeedRequests.COLLECTION)) {
      alone.collection("local", name).deleteMany(new BsonDocument());
    }
    alone
        .collection("local", "replset.election")
        .insertOne(
            new BsonDocument("term", new BsonInt64(identity.term()))
                .append("candidateIndex", new BsonInt64(identity.primary())));
    Restoration.store(alone, identity.config());
    alone.stop();
  }

  @Override
  public void close() {
    alone.close();
  }
}
