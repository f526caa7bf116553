package io.setkeeper.backup.mongod;

import com.mongodb.MongoException;
import com.mongodb.client.MongoCollection;
import io.setkeeper.backup.BackupFailure;
import io.setkeeper.backup.Reason;
import io.setkeeper.backup.oplog.ArchivedOplog;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.BackupLock;
import io.setkeeper.system.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonString;

/**
 * The recovery of a copy's files to a later time. mongod does it itself: the archived entries are
 * inserted into the files' oplog, and mongod applies them when it starts as a member of a set. Its
 * other ways to replay an oplog fail on index builds (measured).
 *
 * <p>Each step can be repeated. After a crash, begin with new files.
 *
 * @param program the mongod
 * @param files the folder with the copied files, which are changed
 */
public record Restoration(Path program, Path files) {
  /**
   * Recovers the files.
   *
   * @param copied the newest entry of the copy's oplog
   * @param later the entries to apply
   * @return the mongod that has them open, as the primary of a new replica set. It may still run
   *     {@link IndexBuilds}.
   * @throws BackupFailure if the files or the entries can't be used
   */
  public CloneMongod recover(OpTime copied, ArchivedOplog later) throws InterruptedException {
    return recover(copied, later, _ -> {});
  }

  /**
   * Recovers files that a member will open with the options of the original. {@link ShardedData} is
   * refused: before the oplog is applied, and again after it, because it can add the set to a
   * cluster.
   */
  public CloneMongod recoverForMember(OpTime copied, ArchivedOplog later)
      throws InterruptedException {
    return recover(copied, later, ShardedData::refuse);
  }

  private CloneMongod recover(OpTime copied, ArchivedOplog later, Consumer<CloneMongod> check)
      throws InterruptedException {
    int port = freePort();
    OpTime last;
    String set;
    try (CloneMongod alone = CloneMongod.start(program, files, port, List.of())) {
      check.accept(alone);
      LocalOplog oplog = new LocalOplog(alone);
      oplog.open(copied);
      last = later.read(copied, oplog::add);
      oplog.flush();
      new BackupLock(alone::run).deleteMark();
      set = reconfigure(alone, old -> SetOfOne.after(old, new HostPort("127.0.0.1", port)));
      alone.stop();
    } catch (MongoException e) {
      throw new BackupFailure("the copied files can't be changed: " + Reason.of(e), e);
    }
    CloneMongod member = CloneMongod.start(program, files, port, List.of("--replSet=" + set));
    boolean whole = false;
    try {
      member.awaitPrimary();
      if (!member.log().reached(last)) {
        throw new BackupFailure("mongod did not apply the oplog up to " + last.words());
      }
      check.accept(member);
      whole = true;
      return member;
    } finally {
      if (!whole) {
        member.close();
      }
    }
  }

  /**
   * Ends the recovered mongod after its index builds. Its files then belong to a replica set with
   * one member.
   *
   * @param host the member's address
   * @param readOnly whether the member must never become primary
   */
  public void settle(CloneMongod recovered, HostPort host, boolean readOnly)
      throws InterruptedException {
    var _ = IndexBuilds.finish(recovered, Poll.FOREVER);
    correctCounts(recovered);
    recovered.stop();
    try (CloneMongod alone = CloneMongod.start(program, files, freePort(), List.of())) {
      var _ =
          reconfigure(
              alone, old -> readOnly ? SetOfOne.readOnly(old, host) : SetOfOne.after(old, host));
      alone.stop();
    }
  }

  /** Until a collection is validated, its count is that of the copy (measured). */
  private static void correctCounts(CloneMongod mongod) {
    for (Collections.Collection each : Collections.stored(mongod.client())) {
      BsonDocument validate = new BsonDocument("validate", new BsonString(each.name()));
      if (!mongod
          .run(each.database(), validate)
          .getBoolean("valid", BsonBoolean.FALSE)
          .getValue()) {
        throw new BackupFailure(each + " is damaged");
      }
    }
  }

  /** Changes the config in the files, and returns the set's name. */
  private static String reconfigure(CloneMongod alone, UnaryOperator<BsonDocument> change) {
    MongoCollection<BsonDocument> configs =
        alone.client().getDatabase("local").getCollection("system.replset", BsonDocument.class);
    BsonDocument config = configs.find().first();
    if (config == null) {
      throw new BackupFailure("the copied files are those of no replica set");
    }
    configs.replaceOne(new BsonDocument("_id", config.get("_id")), change.apply(config));
    return config.getString("_id").getValue();
  }

  private static int freePort() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    } catch (IOException e) {
      throw new BackupFailure("no port is free: " + e.getMessage(), e);
    }
  }
}
