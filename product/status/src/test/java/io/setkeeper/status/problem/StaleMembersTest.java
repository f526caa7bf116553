package io.setkeeper.status.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.DataFault;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The evidence that a member has fallen off the oplog. */
class StaleMembersTest {
  private static HostPort host(int ordinal) {
    return new HostPort("tea-" + ordinal + ".tea", 27017);
  }

  private static Mongod member(MemberState own, MemberState other) {
    return new Mongod.InSet(
        1,
        own,
        false,
        1,
        ReplicaSetConfig.initial(
            "rs0", List.of(Member.voter(0, host(0)), Member.voter(1, host(1)))),
        false,
        List.of(PeerView.of(0, other, true, OpTime.NONE), PeerView.of(1, own, true, OpTime.NONE)),
        Mongod.InSet.DEFAULT_HEARTBEAT_INTERVAL,
        false);
  }

  private static List<Diagnostic> problems(Mongod answer, boolean reportsTooStale) {
    Pod pod =
        new Pod(
            "tea-1",
            1,
            "first",
            host(1),
            Optional.empty(),
            true,
            Optional.empty(),
            Optional.empty());
    Snapshot snapshot =
        new Snapshot(
            "tea-1",
            new StatefulSetView.Absent(),
            List.of(pod),
            List.of(),
            new PersistedState.None(),
            new LeaseView.Unknown(""),
            Map.of("tea-1", answer));
    return StaleMembers.of(snapshot, _ -> reportsTooStale, Objects.COMMANDS).toList();
  }

  @Test
  void aMemberThatReportsItWhileItSeesThePrimaryIsTooStale() {
    Diagnostic problem =
        problems(member(MemberState.RECOVERING, MemberState.PRIMARY), true).getFirst();

    assertThat(problem.fault().map(DataFault::kind)).contains(DataFault.Kind.TOO_STALE);
    assertThat(problem.remedy()).endsWith(": setkeeper replace pod/tea-1 --state /srv/box");
  }

  @Test
  void aMemberThatIsStartingSilentOrCutOffFromThePrimaryIsNot() {
    assertThat(problems(member(MemberState.RECOVERING, MemberState.PRIMARY), false)).isEmpty();
    assertThat(problems(new Mongod.Unknown("timed out", false), true)).isEmpty();
    assertThat(problems(member(MemberState.RECOVERING, MemberState.SECONDARY), true)).isEmpty();
  }
}
