package io.setkeeper.standin.replset;

import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.bson.ObjectId;
import java.util.Optional;

/**
 * The {@code settings} of a config, with mongod's defaults filled in.
 *
 * @param chainingAllowed whether secondaries may sync from secondaries
 * @param heartbeatIntervalMillis the time between heartbeats, in milliseconds
 * @param heartbeatTimeoutSecs how long a member may not answer before it counts as down, in seconds
 * @param electionTimeoutMillis how long members wait without a primary before they run for
 *     election, in milliseconds
 * @param catchUpTimeoutMillis how long a new primary may catch up; -1 for no limit
 * @param catchUpTakeoverDelayMillis when a member with newer data takes over; -1 for never
 * @param getLastErrorModes write concerns by tags
 * @param getLastErrorDefaults kept as given; since 5.0 only the default value is allowed
 * @param replicaSetId the set's id, assigned by replSetInitiate
 */
public record ReplicaSetSettings(
    boolean chainingAllowed,
    int heartbeatIntervalMillis,
    int heartbeatTimeoutSecs,
    int electionTimeoutMillis,
    int catchUpTimeoutMillis,
    int catchUpTakeoverDelayMillis,
    Document getLastErrorModes,
    Document getLastErrorDefaults,
    Optional<ObjectId> replicaSetId) {

  ReplicaSetSettings withReplicaSetId(ObjectId id) {
    return new ReplicaSetSettings(
        chainingAllowed,
        heartbeatIntervalMillis,
        heartbeatTimeoutSecs,
        electionTimeoutMillis,
        catchUpTimeoutMillis,
        catchUpTakeoverDelayMillis,
        getLastErrorModes,
        getLastErrorDefaults,
        Optional.of(id));
  }

  Document toDocument() {
    Document document =
        new Document("chainingAllowed", chainingAllowed)
            .append("heartbeatIntervalMillis", heartbeatIntervalMillis)
            .append("heartbeatTimeoutSecs", heartbeatTimeoutSecs)
            .append("electionTimeoutMillis", electionTimeoutMillis)
            .append("catchUpTimeoutMillis", catchUpTimeoutMillis)
            .append("catchUpTakeoverDelayMillis", catchUpTakeoverDelayMillis)
            .append("getLastErrorModes", getLastErrorModes.cloneDeeply())
            .append("getLastErrorDefaults", getLastErrorDefaults.cloneDeeply());
    replicaSetId.ifPresent(id -> document.append("replicaSetId", id));
    return document;
  }
}
