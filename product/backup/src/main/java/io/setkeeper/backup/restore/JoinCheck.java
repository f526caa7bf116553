package io.setkeeper.backup.restore;

import com.mongodb.MongoException;
import com.mongodb.ReadConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.model.Filters;
import io.setkeeper.backup.mongod.InitialSyncNeeded;
import io.setkeeper.backup.mongod.RestoredSet;
import io.setkeeper.backup.oplog.Entries;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.connection.DirectClient;
import io.setkeeper.mongodb.connection.MongodAddress;
import io.setkeeper.repository.FailureReason;
import java.time.Duration;
import org.bson.BsonDocument;
import org.bson.BsonObjectId;
import org.bson.BsonValue;
import org.bson.types.ObjectId;

/**
 * The check that a further member can join the first one with its restored files.
 *
 * <p>The first member may have accepted writes for hours. Its oplog must still have the last
 * restored entry. The further member must not have a vote either: it would then be a replacement
 * that lacks writes which it has acknowledged, and the sidecars notice that only on an empty
 * volume.
 *
 * <p>If the set had no state ConfigMap when this container started, no sidecar has given this
 * member a vote, and the first member may still be restoring. With a pinned target, no answer is
 * needed then.
 */
record JoinCheck(RestoredMembers members) {
  private static final Duration BRIEFLY = Duration.ofSeconds(3);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /**
   * Asks the first member, unless its address still belongs to the old set.
   *
   * @param recovery the time that this member's recovery took. The first one may be slower.
   * @throws InitialSyncNeeded if the files can't be used
   */
  void run(ObjectId replicaSetId, OpTime last, Duration recovery) {
    if (members.isStaging()) {
      return;
    }
    boolean needsAnswer = members.settings().isRestored() || !members.isPinned();
    try (MongoClient first =
        DirectClient.openRemote(
            MongodAddress.of(members.hosts().getFirst()),
            members.settings().access(),
            "setkeeper-restore",
            needsAnswer ? TIMEOUT.plus(recovery) : BRIEFLY,
            TIMEOUT)) {
      BsonDocument config =
          first
              .getDatabase("admin")
              .runCommand(BsonDocument.parse("{replSetGetConfig: 1}"), BsonDocument.class)
              .getDocument("config");
      checkConfig(config, replicaSetId);
      BsonDocument common =
          first
              .getDatabase("local")
              .getCollection("oplog.rs", BsonDocument.class)
              .withReadConcern(ReadConcern.LOCAL)
              .find(Filters.gte("ts", Entries.timestamp(last)))
              .first();
      if (common == null || !Entries.position(common).equals(last)) {
        throw new InitialSyncNeeded(
            "the first member's oplog no longer reaches back to the target time");
      }
    } catch (MongoException | IllegalArgumentException e) {
      if (needsAnswer) {
        throw new InitialSyncNeeded("the first member can't be queried: " + FailureReason.of(e));
      }
    }
  }

  void checkConfig(BsonDocument config, ObjectId replicaSetId) {
    if (!new BsonObjectId(replicaSetId)
        .equals(config.getDocument("settings").get("replicaSetId"))) {
      throw new InitialSyncNeeded("the first member was restored to another oplog entry");
    }
    String pod = RestoredSet.podOf(members.self().orElseThrow());
    if (config.getArray("members").stream()
        .map(BsonValue::asDocument)
        .filter(
            it -> RestoredSet.podOf(HostPort.parse(it.getString("host").getValue())).equals(pod))
        .noneMatch(it -> it.getNumber("votes").intValue() == 0)) {
      throw new InitialSyncNeeded("the replica set does not expect it as a new member");
    }
  }
}
