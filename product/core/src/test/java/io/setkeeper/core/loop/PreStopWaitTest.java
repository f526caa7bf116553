package io.setkeeper.core.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.reconcile.PreStopCheck;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.SidecarMemory;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PreStopWaitTest {
  private static final Instant ASKED = Instant.parse("2026-01-01T00:00:00Z");
  private static final PreStopWait HOOK = new PreStopWait("db-0", ASKED, Duration.ofSeconds(30));
  private static final Reason REASON = Reason.of("rule", "what", "why");
  private static final Decision RESTS = new Decision.Converged(REASON);
  private static final Decision NOTES =
      new Decision.Act(
          new Action.WriteRecord(new PersistedState.None(), new PersistedState.None()), REASON);
  private static final PreStopCheck.Answer OPEN = new PreStopCheck.Open("a majority stays");
  private static final PreStopCheck.Answer GRANTED = new PreStopCheck.Granted("a majority stays");
  private static final PreStopCheck.Answer SHUT = new PreStopCheck.Shut("it is the primary");

  private static PreStopCheck.Answer answer(
      PreStopCheck.Answer rule, PreStopWait.Seen seen, Instant now) {
    return HOOK.answer(Optional.of(seen), now, snapshot -> rule);
  }

  private static PreStopWait.Seen step(Decision decision, Optional<Outcome> outcome) {
    Snapshot snapshot =
        new Snapshot(
            "db-0",
            new StatefulSetView.Absent(),
            List.of(),
            List.of(),
            new PersistedState.None(),
            new LeaseView.Free(),
            Map.of());
    return new PreStopWait.Seen(
        new Reconciliation(snapshot, decision, outcome, SidecarMemory.NONE), ASKED);
  }

  private static PreStopWait.Seen noting(Outcome outcome) {
    return step(NOTES, Optional.of(outcome));
  }

  @Test
  void aMongodEndsOnceThatIsNoted() {
    assertThat(answer(GRANTED, noting(new Outcome.Done()), ASKED))
        .isInstanceOf(PreStopCheck.Shut.class);
    assertThat(answer(GRANTED, step(RESTS, Optional.empty()), ASKED))
        .isInstanceOf(PreStopCheck.Shut.class);
    assertThat(answer(OPEN, step(RESTS, Optional.empty()), ASKED)).isEqualTo(OPEN);
  }

  @Test
  void whereSomebodyElseWroteTheRecordItIsDecidedAgain() {
    assertThat(answer(GRANTED, noting(new Outcome.Stale("409")), ASKED))
        .isInstanceOf(PreStopCheck.Shut.class);
  }

  @Test
  void whereTheApiServerIsUnavailableTheMembersOwnWordsDecide() {
    assertThat(answer(GRANTED, noting(new Outcome.Unknown("timeout")), ASKED))
        .isInstanceOf(PreStopCheck.Open.class);
    assertThat(answer(GRANTED, noting(new Outcome.Refused("refused")), ASKED))
        .isInstanceOf(PreStopCheck.Open.class);
    assertThat(answer(SHUT, noting(new Outcome.Refused("refused")), ASKED)).isEqualTo(SHUT);
  }

  @Test
  void itEndsWhileThereIsTimeToEndCleanly() {
    PreStopWait.Seen seen = step(RESTS, Optional.empty());
    assertThat(answer(SHUT, seen, HOOK.end().minusMillis(1))).isEqualTo(SHUT);
    assertThat(answer(SHUT, seen, HOOK.end())).isInstanceOf(PreStopCheck.Open.class);
    assertThat(answer(GRANTED, seen, HOOK.end())).isInstanceOf(PreStopCheck.Open.class);
    assertThat(HOOK.answer(Optional.empty(), HOOK.end(), snapshot -> SHUT))
        .isInstanceOf(PreStopCheck.Open.class);
  }
}
