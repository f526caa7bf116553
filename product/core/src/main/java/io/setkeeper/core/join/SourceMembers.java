package io.setkeeper.core.join;

import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.quorum.MemberPods;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The members of a migration's source: all that are not pods of the StatefulSet. */
public final class SourceMembers {

  private SourceMembers() {}

  public static List<Member> of(Snapshot snapshot, ReplicaSetConfig config) {
    return config.members().stream().filter(it -> includes(snapshot, config, it)).toList();
  }

  /** Whether a member is known to be no pod, not even one that is about to be renamed. */
  public static boolean includes(Snapshot snapshot, ReplicaSetConfig config, Member member) {
    return snapshot.statefulSet() instanceof StatefulSetView.Known set
        && snapshot.selfPod().isPresent()
        && MemberNames.ordinal(snapshot, set, member.host()).isEmpty()
        && MemberPods.of(snapshot, config, member).isEmpty();
  }

  /** The member of the source that a mongod sees as primary. */
  public static Optional<Member> primarySeenBy(Snapshot snapshot, Mongod mongod) {
    return mongod instanceof Mongod.InSet in
        ? in.primary().filter(it -> includes(snapshot, in.config(), it))
        : Optional.empty();
  }

  /** The answers of the source's members, sorted by address. */
  public static Stream<Map.Entry<HostPort, Mongod>> answers(Snapshot snapshot) {
    return snapshot.sources().entrySet().stream()
        .sorted(Comparator.comparing(it -> it.getKey().toString()));
  }
}
