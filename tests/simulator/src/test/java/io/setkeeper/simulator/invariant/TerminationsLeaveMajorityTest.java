package io.setkeeper.simulator.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TerminationsLeaveMajorityTest {
  private final TerminationsLeaveMajority invariant =
      new TerminationsLeaveMajority(member -> member.host().host());

  private static ReplicaSetConfig config(int voters, int others) {
    List<Member> members =
        java.util.stream.IntStream.range(0, voters + others)
            .mapToObj(id -> {
              Member member = Member.voter(id, new HostPort("mongo-" + id, 27017));
              return id < voters ? member : member.with(0, 0);
            })
            .toList();
    return new ReplicaSetConfig("rs0", new ConfigVersion(1, 1), members, Optional.of("6b06"));
  }

  @Test
  void theSecondOfThreeVotersMayNotEndBeforeTheFirstIsBack() {
    assertThat(invariant.mayEnd("mongo-0", config(3, 0))).isEmpty();
    assertThat(invariant.mayEnd("mongo-1", config(3, 0))).isPresent();

    invariant.isBack("mongo-0");
    assertThat(invariant.mayEnd("mongo-1", config(3, 0))).isEmpty();
  }

  /**
   * Its sidecar may still see the two voters of an older config, one of which is unavailable by
   * now.
   */
  @Test
  void aMemberWithoutAVoteDoesNotAffectTheMajority() {
    assertThat(invariant.mayEnd("mongo-0", config(3, 1))).isEmpty();
    assertThat(invariant.mayEnd("mongo-3", config(2, 2))).isEmpty();

    invariant.isBack("mongo-0");
    assertThat(invariant.mayEnd("mongo-1", config(4, 0))).isEmpty();
  }
}
