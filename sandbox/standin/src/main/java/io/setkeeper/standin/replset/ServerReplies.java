package io.setkeeper.standin.replset;

import de.bwaldvogel.mongo.bson.Document;
import java.util.Optional;

/** The errors and replies that depend on a member's state, as a real mongod gives them. */
public final class ServerReplies {
  /** The version of mongod that the stand-in is modeled on. */
  public static final String VERSION = "5.0.7";

  /** The error for a write on a member that is not a writable primary. */
  public static final Refusal NOT_WRITABLE =
      new Refusal(MongoError.NOT_WRITABLE_PRIMARY, "not master");

  /** The error for a read on a secondary if the client did not allow that. */
  public static final Refusal NO_SECONDARY_OK =
      new Refusal(MongoError.NOT_PRIMARY_NO_SECONDARY_OK, "not master and slaveOk=false");

  /** The error for a read on a member that can't serve reads. */
  public static final Refusal NOT_READABLE =
      new Refusal(
          MongoError.NOT_PRIMARY_OR_SECONDARY, "node is not in primary or recovering state");

  /** The error for a command that is interrupted by the shutdown. */
  public static final Refusal AT_SHUTDOWN =
      new Refusal(MongoError.INTERRUPTED_AT_SHUTDOWN, "interrupted at shutdown");

  /** The error for the feature compatibility version before a config was received. */
  public static final Refusal NO_FEATURE_COMPATIBILITY_VERSION =
      new Refusal(
          MongoError.UNKNOWN_FEATURE_COMPATIBILITY_VERSION,
          "featureCompatibilityVersion is not yet known.");

  /** The reply to a write whose primary has stepped down meanwhile. */
  public static final Refusal STEPPED_DOWN =
      new Refusal(
          MongoError.INTERRUPTED_DUE_TO_REPL_STATE_CHANGE,
          "operation was interrupted because the primary stepped down");

  private ServerReplies() {}

  /**
   * Returns why a read is refused, or empty if it is allowed.
   *
   * @param secondaryOk whether the client allows a secondary to answer
   * @param database the database to read; {@code local} is readable in every state
   */
  public static Optional<Refusal> readRefusal(
      ReplicaSetState state, boolean secondaryOk, String database) {
    if (database.equals("local")) {
      return Optional.empty();
    }
    if (!(state instanceof ReplicaSetState.Member member)) {
      return Optional.of(NOT_READABLE);
    }
    return switch (member.role().state()) {
      case PRIMARY -> Optional.empty();
      case SECONDARY -> secondaryOk ? Optional.empty() : Optional.of(NO_SECONDARY_OK);
      default -> Optional.of(NOT_READABLE);
    };
  }

  /** The reply to getParameter for the feature compatibility version. */
  public static Document featureCompatibilityVersion(ReplicaSetState state) {
    return state instanceof ReplicaSetState.Uninitiated
        ? NO_FEATURE_COMPATIBILITY_VERSION.toDocument()
        : Replies.ok(new Document("featureCompatibilityVersion", new Document("version", "5.0")));
  }
}
