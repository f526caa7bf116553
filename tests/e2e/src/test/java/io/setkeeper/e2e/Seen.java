package io.setkeeper.e2e;

import java.util.List;
import java.util.Optional;

/**
 * The state of a set as one pod's mongod reports it.
 *
 * @param self the pod
 * @param writable whether it is primary and accepts writes
 * @param setId the set's replicaSetId
 * @param members the members in the order of the config
 */
record Seen(
    String self, boolean writable, long term, long version, String setId, List<Member> members) {

  /**
   * A member.
   *
   * @param state the state, as named by replSetGetStatus
   */
  record Member(String host, int id, int votes, double priority, String state) {
    String pod() {
      return host.split("[.:]", 2)[0];
    }
  }

  Optional<Member> member(String pod) {
    return members.stream().filter(m -> m.pod().equals(pod)).findFirst();
  }

  long voters() {
    return members.stream().filter(m -> m.votes() > 0).count();
  }

  /** Returns whether the set has this many members, all caught up, and exactly one primary. */
  boolean isWhole(int size) {
    return members.size() == size
        && members.stream().allMatch(m -> m.state().matches("PRIMARY|SECONDARY"))
        && members.stream().filter(m -> m.state().equals("PRIMARY")).count() == 1;
  }
}
