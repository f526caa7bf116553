package io.setkeeper.standin.replset;

import de.bwaldvogel.mongo.bson.BsonTimestamp;
import java.time.Instant;
import java.util.Optional;

/**
 * Another member, as this one sees it through heartbeats.
 *
 * @param memberId its {@code _id} in the config
 * @param health whether heartbeats reach it
 * @param state its state; {@link MemberState#DOWN} if it is unreachable, {@link
 *     MemberState#UNKNOWN} before its first answer
 * @param upSince since when heartbeats have reached it without interruption; {@link Instant#EPOCH}
 *     if it is down
 * @param position its optimes; {@link Position#NONE} if it is down or unknown, but mongod keeps the
 *     wall-clock times of a member that went down
 * @param lastHeartbeat when it last answered a heartbeat from this member; EPOCH if never
 * @param lastHeartbeatReceived when this member last received a heartbeat from it; EPOCH if never
 * @param pingMillis the smoothed round-trip time
 * @param lastHeartbeatMessage why the last heartbeat failed, or empty
 * @param syncSourceHost the member that it syncs from, or empty
 * @param configVersion the version of its config; -2 if it has none yet, -1 if unknown
 * @param configTerm the term of its config; -1 if it has none or is unknown
 * @param electionTime when it was elected, if it is primary
 */
public record PeerView(
    int memberId,
    Health health,
    MemberState state,
    Instant upSince,
    Position position,
    Instant lastHeartbeat,
    Instant lastHeartbeatReceived,
    long pingMillis,
    String lastHeartbeatMessage,
    String syncSourceHost,
    int configVersion,
    long configTerm,
    Optional<BsonTimestamp> electionTime) {

  /** The health of a member according to heartbeats. */
  public enum Health {
    /** No heartbeat was answered or has failed yet. */
    UNKNOWN(-1.0),
    DOWN(0.0),
    UP(1.0);

    private final double number;

    Health(double number) {
      this.number = number;
    }

    double number() {
      return number;
    }
  }

  /** A member that was just added to the config and has not been heard from. */
  public static PeerView unheard(int memberId) {
    return new PeerView(
        memberId,
        Health.UNKNOWN,
        MemberState.UNKNOWN,
        Instant.EPOCH,
        Position.NONE,
        Instant.EPOCH,
        Instant.EPOCH,
        0,
        "",
        "",
        -1,
        -1,
        Optional.empty());
  }
}
