package io.setkeeper.backup.mongod;

import com.mongodb.MongoException;
import io.setkeeper.backup.mongod.ServerLauncher.Access;
import io.setkeeper.backup.oplog.Entries;
import io.setkeeper.backup.task.AbortedException;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.bson.BsonDocument;
import org.bson.BsonInt32;

/**
 * The start at which mongod applies the oplog in the files. If a write is too large for the cache,
 * it begins again with a larger one. An ordinary replay that was killed continues from its last
 * checkpoint, with the same result. One that discards the history does not (both measured), so it
 * needs new files.
 *
 * @param original the config in the base backup
 * @param port the port of its only member
 * @param last the last entry of the oplog
 * @param entries the number of entries to apply
 * @param written the collections that they may write to
 * @param memory the memory of the container and of its machine
 */
record Replay(
    Restoration of,
    BsonDocument original,
    int port,
    OpTime last,
    long entries,
    WrittenCollections written,
    HostMemory memory) {
  /** The state that the config in the files lets the mongod reach. */
  enum Role {
    PRIMARY,
    SECONDARY
  }

  /** Without a primary nothing is committed, so a normal shutdown would discard the replay. */
  static final String KEEP_UNCOMMITTED = "--setParameter=takeUnstableCheckpointOnShutdown=true";

  /**
   * Without it, every replaced document version stays in {@code WiredTigerHS.wt} until the replay
   * ends. With it, the member can't roll back a replayed entry, and never has to: see {@link
   * MemberRecovery}.
   */
  private static final String DISCARD_HISTORY = "--setParameter=startupRecoveryForRestore=true";

  /**
   * By default, WiredTiger writes pages out when 5% of the cache is dirty, so scattered updates
   * rewrite a page for nearly every key. That keeps checkpoints short for clients, and a replay has
   * none.
   */
  private static final String KEEP_DIRTY_PAGES =
      "--wiredTigerEngineConfigString=eviction_dirty_target=70,eviction_dirty_trigger=85,"
          + "eviction_updates_target=40,eviction_updates_trigger=50";

  /** The name of the replica set. */
  String set() {
    return original.getString("_id").getValue();
  }

  /**
   * Returns the mongod when it has applied all entries and has its role.
   *
   * @throws AbortedException if the memory is not enough, or the mongod makes no progress
   */
  CloneMongod run(Role role, Access access) throws InterruptedException {
    CacheSize cache =
        of.mode() == ReplayMode.FAST ? CacheSize.within(memory.spare()) : CacheSize.SMALLEST;
    while (true) {
      Optional<CloneMongod> member = attempt(role, access, cache);
      if (member.isPresent()) {
        return member.get();
      }
      String tooSmall = cache.tooSmall(memory.limit());
      cache = cache.larger(memory.limit()).orElseThrow(() -> new AbortedException(tooSmall));
      if (discardsHistory()) {
        throw retryable(new BackupFailure("a write in the oplog is too large for mongod's cache"));
      }
      of.supervision()
          .tell(
              "A write in the oplog is too large for mongod's cache. Starting again with %d MB"
                  .formatted(cache.megabytes()));
    }
  }

  private boolean discardsHistory() {
    return of.mode() != ReplayMode.CONSERVATIVE && entries > 0;
  }

  private static BackupFailure retryable(BackupFailure e) {
    return new BackupFailure(String.valueOf(e.getMessage()), new ReplayFailure(e));
  }

  /** The mongod; empty if the cache is too small. */
  private Optional<CloneMongod> attempt(Role role, Access access, CacheSize cache)
      throws InterruptedException {
    List<String> options = new ArrayList<>(List.of("--replSet=" + set(), RecoveryLog.VERBOSITY));
    options.addAll(of.options().arguments());
    if (role == Role.SECONDARY) {
      options.add(KEEP_UNCOMMITTED);
    }
    if (discardsHistory()) {
      options.addAll(List.of(DISCARD_HISTORY, KEEP_DIRTY_PAGES));
    }
    CloneMongod member =
        CloneMongod.launch(
            of.program(), of.files(), port, options, cache, of.supervision(), access);
    BooleanSupplier hasRole = role == Role.PRIMARY ? member::isPrimary : member::isSecondary;
    boolean succeeded = false;
    try {
      member.await(() -> {
        of.supervision().tellSometimes(() -> member.log().progress(entries));
        return member.log().needsCache() || hasRole.getAsBoolean();
      });
      if (!hasRole.getAsBoolean()) {
        return Optional.empty();
      }
      if (!member.log().reached(last)) {
        throw new BackupFailure("mongod did not apply the oplog up to " + last.words());
      }
      if (role == Role.PRIMARY) {
        // Only then does a shutdown save the replay in a stable checkpoint.
        member.await(() -> hasCommittedTheReplay(member));
      }
      succeeded = true;
      return Optional.of(member);
    } catch (BackupFailure e) {
      throw retryable(e);
    } finally {
      if (!succeeded) {
        member.close();
      }
    }
  }

  private boolean hasCommittedTheReplay(CloneMongod primary) {
    try {
      BsonDocument times =
          primary
              .run("admin", new BsonDocument("replSetGetStatus", new BsonInt32(1)))
              .getDocument("optimes");
      return times.get("readConcernMajorityOpTime") instanceof BsonDocument committed
          && committed.getTimestamp("ts").compareTo(Entries.timestamp(last)) > 0;
    } catch (MongoException notYet) {
      return false;
    }
  }
}
