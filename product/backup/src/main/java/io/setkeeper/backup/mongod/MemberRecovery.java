package io.setkeeper.backup.mongod;

import com.mongodb.MongoException;
import com.mongodb.MongoServerException;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Sorts;
import com.mongodb.client.model.UpdateOptions;
import com.mongodb.client.model.Updates;
import io.setkeeper.backup.mongod.ServerLauncher.Access;
import io.setkeeper.backup.oplog.Entries;
import io.setkeeper.backup.oplog.LaterEntries;
import io.setkeeper.core.backup.OplogLimit;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.SizeText;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.system.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;
import java.util.function.Consumer;
import org.bson.BsonDocument;

/**
 * The recovery of a base backup into the files of a member of a {@link RestoredSet}. Each member
 * does this on its own, and then joins without an initial sync. With L as the last restored entry,
 * the oplogs are:
 *
 * <pre>
 *   first member     … L, new primary, the restore's own writes
 *   further members  … L
 * </pre>
 *
 * <p>Why this is safe: a further member is an ordinary secondary that lags by a few entries.
 *
 * <ol>
 *   <li>The archive has only majority-committed entries of one replica set. So L determines the
 *       data, with the collections' UUIDs, whichever base backup a member began with.
 *   <li>The {@code replicaSetId} is derived from L. Members with different data can't be in one
 *       set.
 *   <li>Only the first member becomes primary during the restore. Everything that is random or
 *       depends on the time happens there, after L and in the oplog: the sidecar's user with its
 *       salt, signing keys, new system collections, and aborted transactions. The others replicate
 *       it.
 *   <li>The only replicated data that a further member writes itself are the addresses of a sharded
 *       cluster. They are the same on all members: see {@link ClusterRewrite#applyAhead}. It also
 *       deletes the signing keys that the first member deletes.
 *   <li>A trimmed oplog keeps L and all later entries, so the members have a common point.
 *   <li>A further member has no vote until it has caught up, so nothing is ever rolled back to it.
 *   <li>Its checkpoint does not contain a prepared transaction or the state of an index build. If
 *       one is open at L, the member makes an initial sync instead.
 * </ol>
 *
 * @param cluster empty unless the set is restored with its sharded cluster. {@link ShardedData} is
 *     then refused before the replay, and again after it, because the oplog can add a set to a
 *     cluster.
 * @param validates whether all collections and indexes are validated
 */
public record MemberRecovery(
    Restoration restoration,
    RestoredSet set,
    Optional<ClusterRewrite> cluster,
    RestoredCredentials credentials,
    boolean validates) {
  /**
   * Recovers the files of the first member, and returns the last restored entry.
   *
   * @param copied the newest entry of the base backup
   */
  public OpTime first(OpTime copied, LaterEntries later) throws InterruptedException {
    HostPort self = new HostPort(ServerLauncher.HOST, CloneMongod.freePort());
    Replay replay =
        restoration.prepare(
            copied,
            later,
            self.port(),
            (alone, old) -> {
              checkKind(alone);
              raiseTerm(alone);
              return SingleMemberConfig.after(old, self);
            });
    BsonDocument config = set.config(replay.original(), replay.last());
    boolean isFinished;
    boolean needsUsers = set.use() != RestoredSet.Use.INTERNAL;
    try (CloneMongod primary =
        replay.run(Replay.Role.PRIMARY, needsUsers ? Access.ALSO_STORED_USERS : Access.KEY_ONLY)) {
      try {
        checkKind(primary);
        // In a sharded cluster, another shard may have committed a prepared transaction.
        cluster.ifPresentOrElse(it -> it.apply(primary), () -> PreparedTransactions.abort(primary));
        cluster.ifPresent(_ -> restoration.checkRenames(primary));
        if (set.use() == RestoredSet.Use.SERVICE) {
          new WriteConcernCheck(replay.original(), config, set.hosts().size())
              .run(primary, this::tell);
        }
        if (needsUsers) {
          credentials.apply(primary, replay.original(), set, this::tell);
        }
        // A prepared transaction blocks index builds and validation. The member itself then
        // finishes the builds, and a standalone mongod, which prepares nothing, validates.
        if (PreparedTransactions.of(primary).isEmpty()) {
          var _ = IndexBuilds.finish(primary, Poll.FOREVER, restoration.supervision());
        }
        isFinished = cluster.isEmpty() && tryStore(primary, config);
        if (isFinished) {
          validate(replay, primary);
        }
        if (set.use() == RestoredSet.Use.READ_ONLY) {
          primary.stop();
        } else {
          stopAndTrim(replay, primary);
        }
      } catch (MongoException e) {
        primary.checkProgress();
        throw e;
      }
    }
    if (!isFinished) {
      finishStandalone(replay, config, _ -> {});
    }
    return replay.last();
  }

  /**
   * Recovers the files of a further member, and returns their last entry.
   *
   * @throws InitialSyncNeeded if the files can't be shown to match those of the first member
   */
  public OpTime further(OpTime copied, LaterEntries later) throws InterruptedException {
    Replay replay = replayAsSecondary(restoration, copied, later, this::checkKind);
    finishStandalone(
        replay,
        set.config(replay.original(), replay.last()),
        alone -> {
          checkKind(alone);
          checkEndsAt(alone, replay.last());
          cluster.ifPresent(it -> it.applyAhead(alone, replay.set()));
          var _ = credentials.deleteKeys(alone, replay.original(), set);
        });
    return replay.last();
  }

  /** Applies the entries without an election. The check gets the files before they change. */
  static Replay replayAsSecondary(
      Restoration restoration, OpTime copied, LaterEntries later, Consumer<CloneMongod> check)
      throws InterruptedException {
    // The port of the absent voter is reserved, and refuses connections.
    try (Socket voter = new Socket()) {
      voter.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      HostPort self = new HostPort(ServerLauncher.HOST, CloneMongod.freePort());
      Replay replay =
          restoration.prepare(
              copied,
              later,
              self.port(),
              (alone, old) -> {
                check.accept(alone);
                return SingleMemberConfig.withAbsentVoter(old, self, voter.getLocalPort());
              });
      try (CloneMongod secondary = replay.run(Replay.Role.SECONDARY, Access.KEY_ONLY)) {
        if (!PreparedTransactions.of(secondary).isEmpty()) {
          throw new InitialSyncNeeded("a transaction was prepared at the target time");
        }
        if (IndexBuilds.exist(secondary)) {
          throw new InitialSyncNeeded("an index build was in progress at the target time");
        }
        stopAndTrim(replay, secondary);
      }
      return replay;
    } catch (IOException e) {
      throw new BackupFailure("no port is free: " + e.getMessage(), e);
    }
  }

  /** Checks that the oplog ends with an entry, and that the next start has nothing to apply. */
  static void checkEndsAt(CloneMongod alone, OpTime last) {
    BsonDocument newest =
        alone.collection("local", "oplog.rs").find().sort(Sorts.descending("$natural")).first();
    long unapplied =
        new LocalOplog(alone).countAfterCheckpoint()
            + alone
                .collection("local", "replset.minvalid")
                .countDocuments(Filters.lt("begin.ts", Entries.timestamp(last)));
    if (newest == null || !Entries.position(newest).equals(last) || unapplied > 0) {
      throw new InitialSyncNeeded("the restored files don't end at " + last.words());
    }
  }

  private void checkKind(CloneMongod mongod) {
    if (cluster.isEmpty()) {
      ShardedData.refuse(mongod);
    }
  }

  /** mongod starts in the term of its last vote, if that is later than its oplog. */
  private void raiseTerm(CloneMongod alone) {
    alone
        .collection("local", "replset.election")
        .updateOne(
            Filters.empty(),
            Updates.combine(
                Updates.max("term", set.above().term()), Updates.setOnInsert("candidateIndex", 0L)),
            new UpdateOptions().upsert(true));
  }

  /** Saves a start of mongod. MongoDB documents this write only for a standalone one. */
  private static boolean tryStore(CloneMongod primary, BsonDocument config) {
    try {
      Restoration.store(primary, config);
      return true;
    } catch (MongoServerException refused) {
      return false;
    }
  }

  /** The oplog's file does not shrink by itself. One within its cap stays, for change streams. */
  private static void stopAndTrim(Replay replay, CloneMongod member) throws InterruptedException {
    Restoration restoration = replay.of();
    fitOplog(restoration, member);
    boolean isTooLarge = OplogTrim.exceedsCap(member);
    member.stop();
    if (isTooLarge) {
      restoration.supervision().tell("Trimming the oplog");
      restoration.shortOplog().make(Optional.of(replay.last()));
    }
  }

  /** After the replay, so that a lower limit deletes no entry that is still to be applied. */
  private static void fitOplog(Restoration restoration, CloneMongod member) {
    OplogLimit limit = OplogTrim.limit(member, restoration.files());
    long size = limit.possible(restoration.options());
    if (size == limit.present()) {
      return;
    }
    var _ =
        member.run(
            "admin", BsonDocument.parse("{replSetResizeOplog: 1, size: %s.0}".formatted(size)));
    String from = SizeText.of(limit.present() << 20);
    String to = SizeText.of(size << 20);
    if (!from.equals(to)) {
      restoration
          .supervision()
          .tell("Changed the oplog's size limit from %s to %s".formatted(from, to));
    }
  }

  private void finishStandalone(Replay replay, BsonDocument config, Consumer<CloneMongod> before)
      throws InterruptedException {
    try (CloneMongod alone = replay.of().open()) {
      try {
        before.accept(alone);
        cluster.ifPresent(it -> it.check(alone));
        validate(replay, alone);
        Restoration.store(alone, config);
      } catch (MongoException e) {
        alone.checkProgress();
        throw e;
      }
      alone.stop();
    }
  }

  private void validate(Replay replay, CloneMongod mongod) {
    tell("Checking the collections");
    if (validates) {
      restoration.validate(mongod);
    } else {
      restoration.correctCounts(mongod, replay.written());
    }
  }

  private void tell(String line) {
    restoration.supervision().tell(line);
  }
}
