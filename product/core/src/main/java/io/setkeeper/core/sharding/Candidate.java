package io.setkeeper.core.sharding;

import io.setkeeper.core.state.Mongod;
import java.util.List;

/** What is known of a labelled replica set that the cluster does not list. */
public sealed interface Candidate {
  /** The set has no primary that answers, or its past could not be read. */
  record Unknown(String why) implements Candidate {}

  /** The set has the identity of a shard of another cluster. */
  record Foreign(String clusterId) implements Candidate {}

  /** The set was a shard of this cluster, whose change log has its removal. */
  record Removed(String setName) implements Candidate {}

  /**
   * The set was never a shard. An interrupted {@code addShard} may have given it an identity.
   *
   * @param primary the answer of its writable primary
   * @param hasUser whether it has a user, or requires no authentication
   * @param withoutRole the pods that are not known to run with {@code --shardsvr}
   */
  record New(Mongod.InSet primary, boolean hasUser, List<String> withoutRole) implements Candidate {
    public New {
      withoutRole = List.copyOf(withoutRole);
    }
  }
}
