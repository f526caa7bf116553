package io.setkeeper.keeper.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReplicationChainsTest {
  @Test
  void onlyAVoterThatSyncsFromAMemberWithoutAVoteIsRedirected() {
    List<Member> members =
        IntStream.range(0, 5)
            .mapToObj(id -> Member.voter(id, HostPort.parse("m" + id)).with(id < 3 ? 1 : 0, 0))
            .toList();
    ReplicationChains chains =
        new ReplicationChains(
            ReplicaSetConfig.initial("rs0", members), Map.of(1, 3, 2, 1, 3, 0, 4, 3));

    assertThat(chains.dependentVoters()).containsExactly(members.get(1));
  }
}
