package io.setkeeper.core.state;

/**
 * The release of a mongod, and the release whose features its set uses: the
 * featureCompatibilityVersion (FCV). After an upgrade the FCV is still that of the former release,
 * until a person raises it.
 *
 * @param release the release series of the mongod
 * @param features the FCV
 * @param changing whether a change of the FCV has begun and has not ended
 * @param sharded whether the set is a shard or the config servers of a cluster, which has one FCV
 *     for all its sets
 */
public record Compatibility(
    MongoVersion release, MongoVersion features, boolean changing, boolean sharded) {
  /** The versions of a set that is in no sharded cluster. */
  public Compatibility(MongoVersion release, MongoVersion features, boolean changing) {
    this(release, features, changing, false);
  }

  /** The command with which a person sets the FCV. From 7.0 on, mongod wants it to be confirmed. */
  public String raiseCommand() {
    return "db.adminCommand({setFeatureCompatibilityVersion: \"%s\"%s})"
        .formatted(release, release.isSince(7, 0) ? ", confirm: true" : "");
  }

  /** How a person sets the FCV of a sharded cluster. */
  public String raiseThroughMongos() {
    return "when all config servers, shards and mongos run %s, run on a mongos: %s"
        .formatted(release, raiseCommand());
  }

  /** Whether the set uses all features of this FCV. */
  public boolean isAt(MongoVersion version) {
    return features.equals(version) && !changing;
  }
}
