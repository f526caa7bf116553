package io.setkeeper.standin.replset;

import static io.setkeeper.standin.replset.MongoError.INVALID_REPLICA_SET_CONFIG;
import static io.setkeeper.standin.replset.MongoError.NEW_CONFIG_INCOMPATIBLE;
import static io.setkeeper.standin.replset.MongoError.NODE_NOT_FOUND;

import de.bwaldvogel.mongo.bson.ObjectId;
import java.util.List;
import java.util.Optional;

/** The rules for a reconfig, in mongod's order. */
final class NextConfig {
  private NextConfig() {}

  /**
   * The config to install.
   *
   * @param setName the set's name on the command line
   * @param term the term of the election that made this member primary; not used with force
   */
  static ReplicaSetConfig of(
      String setName, ReplicaSetConfig old, long term, ReconfigRequest request)
      throws InvalidConfigException {
    ReplicaSetConfig parsed = ConfigParser.parse(request.config(), ConfigParser.Source.COMMAND);
    if (!parsed.setName().equals(setName)) {
      throw new InvalidConfigException(
          INVALID_REPLICA_SET_CONFIG,
          "Rejecting reconfig where new config set name differs from command line set name, new"
              + " config set name: "
              + parsed.setName()
              + ", command line set name: "
              + setName);
    }
    ReplicaSetConfig next = withIdentity(withOldId(parsed, old), old, term, request);
    if (!request.force()) {
      next = next.withMembers(markNewlyAdded(old, next.members()));
      checkImplicitWriteConcern(old, next, request);
    }
    WholeConfigRules.check(next, NEW_CONFIG_INCOMPATIBLE);
    checkNewer(old, next);
    CompatibleConfigs.check(old, next, request.force());
    findSelf(next, request);
    return next;
  }

  private static ReplicaSetConfig withOldId(ReplicaSetConfig next, ReplicaSetConfig old) {
    Optional<ObjectId> id = old.settings().replicaSetId();
    boolean missing = next.settings().replicaSetId().isEmpty();
    return missing && id.isPresent()
        ? next.withSettings(next.settings().withReplicaSetId(id.get()))
        : next;
  }

  /**
   * Sets the version and term to install the config with. The primary always sets its own term. A
   * forced config has no term, and a version far above any that other members may have made.
   */
  private static ReplicaSetConfig withIdentity(
      ReplicaSetConfig next, ReplicaSetConfig old, long term, ReconfigRequest request) {
    int given = next.version().version();
    if (!request.force()) {
      return next.withVersion(new ConfigVersion(given, term));
    }
    int highest = Math.max(given, old.version().version());
    return next.withVersion(
        new ConfigVersion(highest + request.forcedIncrement(), ConfigVersion.NO_TERM));
  }

  private static void checkImplicitWriteConcern(
      ReplicaSetConfig old, ReplicaSetConfig next, ReconfigRequest request)
      throws InvalidConfigException {
    boolean changes = old.implicitWriteConcernIsMajority() != next.implicitWriteConcernIsMajority();
    if (changes && !request.defaultWriteConcernIsSet()) {
      throw new InvalidConfigException(
          NEW_CONFIG_INCOMPATIBLE,
          "Reconfig attempted to install a config that would change the implicit default write"
              + " concern. Use the setDefaultRWConcern command to set a cluster-wide write"
              + " concern and try the reconfig again.");
    }
  }

  private static void checkNewer(ReplicaSetConfig old, ReplicaSetConfig next)
      throws InvalidConfigException {
    if (next.version().compareTo(old.version()) <= 0) {
      throw new InvalidConfigException(
          NEW_CONFIG_INCOMPATIBLE,
          "New replica set configuration version and term must be greater than old, but %s is not greater than %s for replica set %s"
              .formatted(next.version(), old.version(), next.setName()));
    }
  }

  private static void findSelf(ReplicaSetConfig next, ReconfigRequest request)
      throws InvalidConfigException {
    if (request.force()) {
      SelfInConfig.find(next, request.isSelf(), NODE_NOT_FOUND);
    } else {
      SelfInConfig.findElectable(next, request.isSelf(), NODE_NOT_FOUND);
    }
  }

  /**
   * The rule of MongoDB 5.0 for which members of a new config are newly added.
   *
   * <p>It marks each voter that the old config does not have, and each one that still waits for its
   * vote. Arbiters are never marked.
   */
  private static List<MemberConfig> markNewlyAdded(
      ReplicaSetConfig old, List<MemberConfig> members) {
    return members.stream().map(m -> m.withNewlyAdded(isNewlyAdded(old, m))).toList();
  }

  private static boolean isNewlyAdded(ReplicaSetConfig old, MemberConfig member) {
    boolean votes = member.votes() > 0 && !member.arbiterOnly();
    return votes && old.member(member.id()).map(MemberConfig::newlyAdded).orElse(true);
  }
}
