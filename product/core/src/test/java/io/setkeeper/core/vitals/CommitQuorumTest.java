package io.setkeeper.core.vitals;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommitQuorumTest {
  private static final ReplicaSetConfig CONFIG =
      ReplicaSetConfig.initial(
          "rs0",
          List.of(
              Member.voter(0, HostPort.parse("a:1")),
              Member.voter(1, HostPort.parse("b:1")),
              Member.newcomer(2, HostPort.parse("c:1")),
              Member.arbiter(3, HostPort.parse("d:1"))));

  private static IndexBuild build(String index, String phase, Optional<String> quorum) {
    return new IndexBuild(
        "shop.orders", List.of(index), phase, Optional.empty(), Duration.ZERO, quorum);
  }

  @ParameterizedTest
  @CsvSource({
    "votingMembers, draining, scanning, true",
    "votingMembers, scanning, draining, false",
    "3,             draining, scanning, false",
    "majority,      draining, scanning, false",
    "5,             draining, draining, true",
    ",              draining, scanning, false",
    ",              draining, draining, true"
  })
  void aBuildIsOrphanedOnceEveryMemberThatCouldCountHasBuiltIt(
      @Nullable String requested, String voter, String nonVoter, boolean isOrphaned) {
    IndexBuild own = build("a_1", "draining", Optional.ofNullable(requested));
    IndexBuild other = build("b_1", "draining", Optional.empty());

    CommitQuorum quorum =
        CommitQuorum.of(
            own,
            CONFIG,
            it ->
                it.id() == 0
                    ? List.of(own)
                    : List.of(
                        other, build("a_1", it.voting() ? voter : nonVoter, Optional.empty())));

    assertThat(quorum.isOrphaned()).isEqualTo(isOrphaned);
  }
}
