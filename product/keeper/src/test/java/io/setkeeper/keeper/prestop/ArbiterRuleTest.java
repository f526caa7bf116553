package io.setkeeper.keeper.prestop;

import static io.setkeeper.core.state.MemberState.ARBITER;
import static io.setkeeper.core.state.MemberState.PRIMARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.reconcile.PreStopCheck;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.keeper.Sets;
import java.util.List;
import org.junit.jupiter.api.Test;

class ArbiterRuleTest {
  private static final Mongod LOCKED = new Mongod.Unknown("nobody can log in", false);

  private final ArbiterRule rule = new ArbiterRule(PreStopCheck::answer);

  private PreStopCheck.Answer answer(Mongod own) {
    return rule.apply(Sets.snapshot(List.of(Sets.ending(0), Sets.pod(1), Sets.pod(2)), own));
  }

  @Test
  void anArbiterThatRefusesTheCredentialsIsNotHeld() {
    rule.learn(() -> true);
    assertThat(answer(LOCKED)).isInstanceOf(PreStopCheck.Open.class);
  }

  @Test
  void anUnknownMongodIsHeld() {
    assertThat(answer(LOCKED)).isInstanceOf(PreStopCheck.Shut.class);
    rule.learn(() -> false);
    assertThat(answer(LOCKED)).isInstanceOf(PreStopCheck.Shut.class);
  }

  @Test
  void anArbiterThatAnswersIsHeldUntilTheOthersAreAMajority() {
    rule.learn(() -> true);
    assertThat(answer(Sets.inSet(0, ARBITER, PRIMARY))).isInstanceOf(PreStopCheck.Shut.class);
  }
}
