package io.setkeeper.standin.replset;

import static io.setkeeper.standin.replset.MongoError.NOT_WRITABLE_PRIMARY;

import de.bwaldvogel.mongo.bson.BinData;
import de.bwaldvogel.mongo.bson.BsonTimestamp;
import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.bson.ObjectId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** A member's replies, built from its state. They have {@code ok}, but no {@code $clusterTime}. */
public final class Replies {
  /** The error before a config was received. */
  public static final Refusal NOT_YET_INITIALIZED =
      new Refusal(MongoError.NOT_YET_INITIALIZED, "no replset config has been received");

  /** The error of a member that the config no longer names. */
  public static final Refusal NOT_A_MEMBER =
      new Refusal(
          MongoError.INVALID_REPLICA_SET_CONFIG,
          "Our replica set config is invalid or we are not a member of it");

  private static final Refusal QUIESCING =
      new Refusal(
          MongoError.SHUTDOWN_IN_PROGRESS, "The server is in quiesce mode and will shut down");

  /** A removed member's answer to a heartbeat. The other members show it in their status. */
  public static final String REMOVED_HEARTBEAT_MESSAGE =
      "Our replica set configuration is invalid or does not include us";

  private static final int ELECTION_ID_PREFIX = 0x7fffffff;

  private Replies() {}

  /** The reply to hello, with {@code isWritablePrimary}. */
  public static Document hello(ReplicaSetState state, Instant now, int connectionId) {
    return Hello.of(state, now, connectionId, "isWritablePrimary");
  }

  /**
   * The reply to isMaster in any spelling. It is the same as for hello, but with {@code ismaster}.
   */
  public static Document isMaster(ReplicaSetState state, Instant now, int connectionId) {
    return Hello.of(state, now, connectionId, "ismaster");
  }

  /** The reply to hello and isMaster while the member shuts down, with the remaining time. */
  public static Document quiescing(Node node, Duration left) {
    return notPrimary(node, QUIESCING).append("remainingQuiesceTimeMillis", left.toMillis());
  }

  /** The reply to replSetGetStatus, or its error. */
  public static Document status(ReplicaSetState state, Instant now) {
    return switch (state) {
      case ReplicaSetState.Uninitiated _ -> NOT_YET_INITIALIZED.toDocument();
      case ReplicaSetState.Removed _ -> NOT_A_MEMBER.toDocument();
      case ReplicaSetState.Member member -> Status.of(member, now);
    };
  }

  /**
   * The reply to replSetGetConfig, or its error.
   *
   * @param commitmentStatus whether the command asks for it; only a primary reports that
   */
  public static Document config(ReplicaSetState state, boolean commitmentStatus) {
    return switch (state) {
      case ReplicaSetState.Uninitiated _ -> NOT_YET_INITIALIZED.toDocument();
      case ReplicaSetState.Removed removed ->
          commitmentStatus ? noCommitmentStatus(state) : config(removed.config(), Optional.empty());
      case ReplicaSetState.Member member when !commitmentStatus ->
          config(member.config(), Optional.empty());
      case ReplicaSetState.Member member ->
          member.role().writable()
              ? config(member.config(), Optional.of(member.configCommitted()))
              : noCommitmentStatus(state);
    };
  }

  private static Document config(ReplicaSetConfig config, Optional<Boolean> committed) {
    Document reply = new Document("config", config.toDocument());
    committed.ifPresent(value -> reply.append("commitmentStatus", value));
    return ok(reply);
  }

  private static Document noCommitmentStatus(ReplicaSetState state) {
    return notPrimary(
        state.node(),
        new Refusal(NOT_WRITABLE_PRIMARY, "commitmentStatus is only supported on primary."));
  }

  /** The reply to a replSetInitiate without a config. It names the host in the default config. */
  public static Document initiatedWithDefault(String host) {
    return ok(
        new Document(
                "info2", "no configuration specified. Using a default configuration for the set")
            .append("me", host));
  }

  /** An error with {@code topologyVersion}. It makes the client look for the primary again. */
  public static Document notPrimary(Node node, Refusal refusal) {
    return new Document("topologyVersion", node.topologyVersion()).appendAll(refusal.toDocument());
  }

  /** The reply for an error. Errors that mean a change of primary have a topologyVersion. */
  public static Document refused(ReplicaSetState state, Refusal refusal) {
    return switch (refusal.error()) {
      case NOT_WRITABLE_PRIMARY,
          NOT_PRIMARY_NO_SECONDARY_OK,
          NOT_PRIMARY_OR_SECONDARY,
          PRIMARY_STEPPED_DOWN,
          SHUTDOWN_IN_PROGRESS,
          INTERRUPTED_AT_SHUTDOWN,
          INTERRUPTED_DUE_TO_REPL_STATE_CHANGE ->
          notPrimary(state.node(), refusal);
      default -> refusal.toDocument();
    };
  }

  /** A success without further fields. */
  public static Document ok() {
    return ok(new Document());
  }

  /** Adds {@code ok} to a reply. */
  public static Document ok(Document reply) {
    return reply.append("ok", 1.0);
  }

  /**
   * Whether replies contain {@code $clusterTime} and {@code operationTime}. Only those of a primary
   * or a secondary do.
   */
  public static boolean hasClusterTime(ReplicaSetState state) {
    return state instanceof ReplicaSetState.Member member
        && (member.role().state() == MemberState.PRIMARY
            || member.role().state() == MemberState.SECONDARY);
  }

  /**
   * Adds {@code $clusterTime} and {@code operationTime} to a reply. The cluster time is unsigned,
   * because there are no keys.
   */
  public static Document withClusterTime(
      Document reply, BsonTimestamp clusterTime, BsonTimestamp operationTime) {
    Document signature = new Document("hash", new BinData(new byte[20])).append("keyId", 0L);
    return reply
        .append(
            "$clusterTime", new Document("clusterTime", clusterTime).append("signature", signature))
        .append("operationTime", operationTime);
  }

  /**
   * The id of an election: 7fffffff, followed by the term. The id of a later primary is always
   * greater.
   */
  public static ObjectId electionId(long term) {
    return new ObjectId(ByteBuffer.allocate(12).putInt(ELECTION_ID_PREFIX).putLong(term).array());
  }
}
