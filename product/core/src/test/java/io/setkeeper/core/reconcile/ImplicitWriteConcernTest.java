package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.DefaultWriteConcern;
import io.setkeeper.core.state.DefaultWriteConcern.Source;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.OpTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ImplicitWriteConcernTest {
  private static final HostPort STRANGER = HostPort.parse("arbiter.example.org:27017");

  @Test
  void anArbiterThatWouldChangeTheDefaultIsRefusedWithTheRemedy() {
    Expect.refuses(withArbiterWanted(Source.CONFIG), "setDefaultRWConcern");
  }

  @Test
  void soIsItsRemoval() {
    Expect.refuses(withArbiterUnwanted(Source.CONFIG), "setDefaultRWConcern");
  }

  @ParameterizedTest
  @EnumSource(names = {"FIXED", "CHECKED_BY_MONGOD"})
  void theSidecarRefusesNothingWhereNoConfigChangesTheDefaultOrMongodChecksIt(Source source) {
    assertThat(Expect.reconfig(withArbiterWanted(source)).members())
        .contains(Member.arbiter(2, Scene.host(2)));
  }

  @Test
  void onAShardOfMongoDb5TheDefaultIsOnlyWeakenedByHand() {
    Expect.refuses(withArbiterWanted(Source.UNCHECKED), "rs.addArb");
    assertThat(Expect.reconfig(withArbiterUnwanted(Source.UNCHECKED)).members()).hasSize(2);
  }

  @Test
  void aChangeThatMongodMayRefuseComesLast() {
    Scene scene =
        Scene.wholeSetOf(1)
            .member(Member.newcomer(1, Scene.host(1)))
            .pod(1)
            .pod(2)
            .empty(2)
            .replicas(3)
            .highestId(1)
            .annotations(Asked.arbiter(2))
            .writeConcern(DefaultWriteConcern.of(Source.CHECKED_BY_MONGOD));
    assertThat(Expect.voterIds(Expect.reconfig(scene))).containsExactly(0, 1);
  }

  private static Scene withArbiterWanted(Source source) {
    return Scene.wholeSetOf(2)
        .replicas(3)
        .pod(2)
        .empty(2)
        .annotations(Asked.arbiter(2))
        .writeConcern(DefaultWriteConcern.of(source));
  }

  private static Scene withArbiterUnwanted(Source source) {
    return Scene.wholeSetOf(2)
        .member(Member.arbiter(2, STRANGER))
        .sees(2, MemberState.ARBITER, OpTime.NONE)
        .highestId(2)
        .annotations(Asked.removalOf(STRANGER.toString()))
        .writeConcern(DefaultWriteConcern.of(source));
  }
}
