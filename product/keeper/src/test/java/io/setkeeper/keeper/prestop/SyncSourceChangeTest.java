package io.setkeeper.keeper.prestop;

import static io.setkeeper.core.state.MemberState.PRIMARY;
import static io.setkeeper.core.state.MemberState.SECONDARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.keeper.Sets;
import io.setkeeper.keeper.prestop.ExitPreparation.SyncSourceChange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SyncSourceChangeTest {
  private final Map<String, Mongod> answers = new HashMap<>();

  private List<SyncSourceChange> beforeTheFirstEnds(MemberState... states) {
    for (int member = 0; member < states.length; member++) {
      answers.putIfAbsent("mongo-" + member, Sets.inSet(member, states));
    }
    return SyncSourceChange.beforeExit(Sets.snapshot(Sets.statefulSet(), Sets.pods(), answers));
  }

  @Test
  void theOtherSecondaryIsSentToThePrimary() {
    assertThat(beforeTheFirstEnds(SECONDARY, PRIMARY, SECONDARY))
        .containsExactly(
            new SyncSourceChange("mongo-2", new HostPort("10.1.0.2", 27017), 0, Sets.host(1)));
  }

  @Test
  void aSilentMemberDoesNotHoldTheHook() {
    answers.put("mongo-2", new Mongod.Unknown("no answer in time", false));

    assertThat(beforeTheFirstEnds(SECONDARY, PRIMARY, SECONDARY)).isEmpty();
  }

  @Test
  void aPrimaryThatEndsSendsNobodyToItself() {
    assertThat(beforeTheFirstEnds(PRIMARY, SECONDARY, SECONDARY)).isEmpty();
  }

  @Test
  void withoutAPrimaryNobodyIsAsked() {
    assertThat(beforeTheFirstEnds(SECONDARY, SECONDARY, SECONDARY)).isEmpty();
  }
}
