package io.setkeeper.standin.replset;

import static io.setkeeper.standin.replset.MongoError.NODE_NOT_ELECTABLE;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The rule that a member that installs a config must find itself in it exactly once and be
 * electable.
 */
final class SelfInConfig {
  private SelfInConfig() {}

  /**
   * Finds the member that stands for this process.
   *
   * @param ifMissing the error if the config does not contain this process
   */
  static MemberConfig find(ReplicaSetConfig config, Predicate<String> isSelf, MongoError ifMissing)
      throws InvalidConfigException {
    List<MemberConfig> selves =
        config.members().stream().filter(m -> isSelf.test(m.host())).toList();
    if (selves.isEmpty()) {
      throw new InvalidConfigException(
          ifMissing, "No host described in " + describe(config) + " maps to this node");
    }
    if (selves.size() > 1) {
      String hosts = selves.stream().map(MemberConfig::host).collect(Collectors.joining(" and "));
      throw new InvalidConfigException(
          MongoError.INVALID_REPLICA_SET_CONFIG,
          "The hosts " + hosts + " all map to this node in " + describe(config));
    }
    return selves.getFirst();
  }

  /** Finds the member that stands for this process, and checks that it is electable. */
  static MemberConfig findElectable(
      ReplicaSetConfig config, Predicate<String> isSelf, MongoError ifMissing)
      throws InvalidConfigException {
    MemberConfig self = find(config, isSelf, ifMissing);
    if (!self.electable()) {
      throw new InvalidConfigException(
          NODE_NOT_ELECTABLE,
          "This node, %s, with _id MemberId(%s) is not electable under the %s"
              .formatted(self.host(), self.id(), describe(config)));
    }
    return self;
  }

  private static String describe(ReplicaSetConfig config) {
    return "new configuration with " + config.version() + " for replica set " + config.setName();
  }
}
