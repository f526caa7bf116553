package io.setkeeper.backup.mongod;

import com.mongodb.MongoException;
import com.mongodb.client.model.Filters;
import io.setkeeper.backup.mongod.ServerLauncher.Access;
import io.setkeeper.backup.oplog.Entries;
import io.setkeeper.backup.oplog.LaterEntries;
import io.setkeeper.backup.oplog.RestoreScope;
import io.setkeeper.core.backup.FileOptions;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.BackupLock;
import io.setkeeper.mongodb.connection.Replies;
import io.setkeeper.mongodb.vitals.RollbackProbe;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.repository.collection.DeferredIndexes;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.RawBsonDocument;

/**
 * The recovery of a base backup's files to a later time. mongod does it itself: the archived
 * entries are inserted into the files' oplog, and mongod applies them when it starts as a member of
 * a set. Its other ways to replay an oplog fail on index builds (measured).
 *
 * <p>Each step can be repeated. After a crash, begin with new files.
 *
 * @param program the mongod
 * @param files the directory with the copied files, which are changed
 * @param options those of the member that gets the files. The files supply unknown ones.
 * @param omission present if only a part of the base backup was fetched
 */
public record Restoration(
    Path program,
    Path files,
    Supervision supervision,
    ReplayMode mode,
    RestoreScope scope,
    FileOptions options,
    Optional<Omission> omission) {
  private static final String CONFIGS = "system.replset";

  /** The recovery of a whole base backup. */
  public Restoration(
      Path program,
      Path files,
      Supervision supervision,
      ReplayMode mode,
      RestoreScope scope,
      FileOptions options) {
    this(program, files, supervision, mode, scope, options, Optional.empty());
  }

  /** The recovery of a restore test, whose progress goes to the log. */
  public Restoration(Path program, Path files, ReplayMode mode) {
    this(program, files, Supervision.logging(), mode, RestoreScope.ALL, FileOptions.UNKNOWN);
  }

  /**
   * Recovers the files.
   *
   * @param copied the newest entry of the base backup's oplog
   * @param later the entries to apply
   * @return the mongod that has them open, as the primary of a new replica set. It may still run
   *     {@link IndexBuilds}.
   * @throws BackupFailure if the files or the entries can't be used
   */
  public CloneMongod recover(OpTime copied, LaterEntries later) throws InterruptedException {
    int port = CloneMongod.freePort();
    Replay replay =
        prepare(
            copied,
            later,
            port,
            (_, old) -> SingleMemberConfig.after(old, new HostPort(ServerLauncher.HOST, port)));
    CloneMongod primary = replay.run(Replay.Role.PRIMARY, Access.KEY_ONLY);
    try {
      PreparedTransactions.abort(primary);
      return primary;
    } catch (RuntimeException e) {
      primary.close();
      primary.checkProgress();
      throw e;
    }
  }

  /**
   * Adds the entries to the files' oplog.
   *
   * @param port the port of the mongod that will apply them
   * @param setUp gets the standalone mongod and the config in the files before anything has
   *     changed, and returns the config for the replay
   */
  Replay prepare(
      OpTime copied,
      LaterEntries later,
      int port,
      BiFunction<CloneMongod, BsonDocument, BsonDocument> setUp)
      throws InterruptedException {
    Restoration informed;
    try (CloneMongod alone = open()) {
      omission.ifPresent(it -> it.apply(alone));
      TableSettings.Sample sample = sample(alone);
      informed =
          new Restoration(
              program, files, supervision, mode, scope, options.or(sample.options()), omission);
      if (!sample.hasOtherOplog()) {
        return informed.addEntries(alone, copied, later, port, setUp);
      }
      alone.stop();
    }
    informed.shortOplog().rewrite();
    try (CloneMongod alone = informed.open()) {
      return informed.addEntries(alone, copied, later, port, setUp);
    }
  }

  /** Starts a standalone mongod on the files. */
  CloneMongod open() throws InterruptedException {
    return CloneMongod.alone(program, files, options, supervision);
  }

  ShortOplog shortOplog() {
    return new ShortOplog(program, files, supervision, options);
  }

  private static TableSettings.Sample sample(CloneMongod alone) {
    try {
      return new TableSettings(alone).sample();
    } catch (MongoException e) {
      alone.checkProgress();
      throw new BackupFailure("the copied files can't be read: " + FailureReason.of(e), e);
    }
  }

  private Replay addEntries(
      CloneMongod alone,
      OpTime copied,
      LaterEntries later,
      int port,
      BiFunction<CloneMongod, BsonDocument, BsonDocument> setUp)
      throws InterruptedException {
    try {
      BsonDocument old = alone.collection("local", CONFIGS).find().first();
      if (old == null) {
        throw new BackupFailure("the base backup contains no replica set configuration");
      }
      BsonDocument config = setUp.apply(alone, old);
      LocalOplog oplog = new LocalOplog(alone);
      oplog.open(
          omission
              .filter(Omission::hasEmptyOplog)
              .map(it -> Entries.position(it.start()))
              .orElse(copied));
      long unapplied = omission.isPresent() ? 0 : oplog.countAfterCheckpoint();
      WrittenCollections written = oplog.writtenAfterCheckpoint();
      AtomicLong added = new AtomicLong();
      OpTime last =
          add(
              alone,
              copied,
              later,
              entry -> {
                oplog.add(entry);
                written.add(entry);
                added.incrementAndGet();
              });
      oplog.flush();
      new BackupLock(alone::run).deleteMark();
      // They are those of the original's member.
      alone.collection("local", RollbackProbe.COLLECTION).deleteMany(new BsonDocument());
      store(alone, config);
      Replay replay =
          new Replay(this, old, port, last, unapplied + added.get(), written, HostMemory.of(alone));
      alone.stop();
      return replay;
    } catch (MongoException e) {
      alone.checkProgress();
      throw new BackupFailure("the copied files can't be changed: " + FailureReason.of(e), e);
    }
  }

  /** Adds the entries that the scope needs, and returns the last one. */
  private OpTime add(
      CloneMongod alone, OpTime copied, LaterEntries later, Consumer<RawBsonDocument> to)
      throws InterruptedException {
    DeferredIndexes deferred = new DeferredIndexes(alone.client());
    return omission.isPresent()
        ? omission.get().oplog().read(copied, deferred::add, to)
        : scope.filter(supervision.counting(later), deferred::add).read(copied, to);
  }

  /**
   * Checks that the restored cluster will not give an included name to a collection whose data was
   * left out. Only the database's primary shard knows of a rename that other shards have yet to do.
   *
   * @throws WholeRestoreNeeded if it may
   */
  void checkRenames(CloneMongod shard) {
    if (scope.selection().isEmpty()) {
      return;
    }
    for (BsonDocument rename :
        shard
            .collection("config", "system.sharding_ddl_coordinators")
            .find(Filters.regex("_id.operationType", "^renameCollection"))) {
      if (!(rename.get("to") instanceof BsonString to) || scope.includes(to.getValue())) {
        throw new WholeRestoreNeeded("a collection was being renamed at the target time");
      }
    }
  }

  /**
   * Checks every collection in the scope. That also corrects its count, which is that of the base
   * backup until then (measured).
   *
   * @throws BackupFailure if one is damaged
   */
  public void validate(CloneMongod mongod) {
    validate(mongod, it -> scope.includes(it.database(), it.name()));
  }

  /**
   * Validates only the collections in the scope whose statistics the replay has left outdated,
   * because nothing else corrects them.
   */
  void correctCounts(CloneMongod mongod, WrittenCollections written) {
    validate(
        mongod,
        it ->
            scope.includes(it.database(), it.name())
                && written.contains(it)
                && isMiscounted(mongod, it));
  }

  /** mongod does not read a collection that it counts as empty. A size may be off by 1%. */
  private static boolean isMiscounted(CloneMongod mongod, Collections.Collection collection) {
    if (!collection.isPlain()) {
      return true;
    }
    BsonDocument ask = new BsonDocument("dataSize", new BsonString(collection.toString()));
    BsonDocument real = mongod.run(collection.database(), ask);
    BsonDocument stored =
        mongod.run(collection.database(), ask.append("estimate", BsonBoolean.TRUE));
    long count = Replies.integer(stored, "numObjects", 0);
    long size = Replies.integer(real, "size", 0);
    return count == 0
        || count != Replies.integer(real, "numObjects", 0)
        || Math.abs(Replies.integer(stored, "size", 0) - size) > size / 100;
  }

  void validate(CloneMongod mongod, Predicate<Collections.Collection> isWanted) {
    for (Collections.Collection each : Collections.stored(mongod.client())) {
      supervision.tellSometimes(() -> "Checking " + each);
      if (!isWanted.test(each)) {
        continue;
      }
      BsonDocument validate = new BsonDocument("validate", new BsonString(each.name()));
      if (!mongod
          .run(each.database(), validate)
          .getBoolean("valid", BsonBoolean.FALSE)
          .getValue()) {
        throw new BackupFailure(each + " is damaged");
      }
    }
  }

  /** Replaces the config in the files. It takes effect at the next start. */
  static void store(CloneMongod mongod, BsonDocument config) {
    mongod
        .collection("local", CONFIGS)
        .replaceOne(new BsonDocument("_id", config.get("_id")), config);
  }
}
