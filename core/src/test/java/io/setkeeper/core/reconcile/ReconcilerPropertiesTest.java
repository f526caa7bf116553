package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.setkeeper.core.state.SidecarMemory;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.statistics.Statistics;

/** Properties of every decision, on random sets. */
class ReconcilerPropertiesTest {
  private static final int TRIES = 20_000;

  @Provide
  Arbitrary<Snapshot> primaries() {
    return Arbitraries.longs().map(seed -> AnySet.ofPrimary(new Random(seed)));
  }

  @Provide
  Arbitrary<Snapshot> anybodies() {
    return Arbitraries.longs().map(seed -> AnySet.ofAnybody(new Random(seed)));
  }

  @Property(tries = TRIES, shrinking = ShrinkingMode.OFF)
  void noDecisionOfThePrimarysKeeperIsUnsafe(@ForAll("primaries") Snapshot snapshot) {
    Safety.check(snapshot, decision(snapshot));
    reached(
        decision(snapshot),
        "hand-over-before-leaving",
        "record-first",
        "no-vote-without-data",
        "remove-what-was-scaled-away",
        "lasting-names",
        "newcomers-without-vote",
        "one-vote-at-a-time",
        "wishes-of-members");
  }

  @Property(tries = TRIES, shrinking = ShrinkingMode.OFF)
  void noDecisionOfAnotherKeeperIsUnsafe(@ForAll("anybodies") Snapshot snapshot) {
    Safety.check(snapshot, decision(snapshot));
    reached(decision(snapshot), "recover-by-order", "stand-where-waiting-is-needless");
  }

  @Property(tries = 1_000, shrinking = ShrinkingMode.OFF)
  void theSameSnapshotHasTheSameDecision(@ForAll("primaries") Snapshot snapshot) {
    assertThat(decision(snapshot)).isEqualTo(decision(snapshot));
  }

  @Property(tries = 1_000, shrinking = ShrinkingMode.OFF)
  void nobodyActsWhoDoesNotKnowTheStatefulSet(@ForAll("anybodies") Snapshot snapshot) {
    Snapshot unknown =
        new Snapshot(
            snapshot.self(),
            new StatefulSetView.Unknown("the API server is away"),
            snapshot.pods(),
            snapshot.claims(),
            snapshot.record(),
            snapshot.lease(),
            snapshot.mongods(),
            snapshot.memory());
    Decision decision = decision(unknown);
    boolean isFenced = decision.reason().rule().equals(Fencing.RULE);
    assertThat(decision instanceof Decision.Wait || isFenced).as("%s", decision).isTrue();
  }

  @Property(tries = 1_000, shrinking = ShrinkingMode.OFF)
  void whatEverIsFoundCanBeExplained(@ForAll("anybodies") Snapshot snapshot) {
    assertThatCode(() -> DryRun.of(snapshot, Policy.of("rs0"), Scene.NOW))
        .doesNotThrowAnyException();
  }

  @Property(tries = 1_000, shrinking = ShrinkingMode.OFF)
  void theGateOpensBeforeTheGracePeriodEnds(@ForAll("anybodies") Snapshot snapshot) {
    PreStopWait hook = new PreStopWait(snapshot.self(), Scene.NOW, Scene.GRACE);
    Reconciliation step =
        new Reconciliation(snapshot, decision(snapshot), Optional.empty(), SidecarMemory.NONE);
    assertThat(
            hook.answer(
                Optional.of(new PreStopWait.Seen(step, Scene.NOW)),
                Scene.NOW.plus(Scene.GRACE).minusSeconds(1),
                PreStopCheck::answer))
        .isInstanceOf(PreStopCheck.Open.class);
  }

  /**
   * Counts the rules that acted. A property proves nothing about a rule that never acts, so each
   * rule must have acted often.
   */
  private static void reached(Decision decision, String... definesMembers) {
    Statistics.label("acted by")
        .collect(decision instanceof Decision.Act act ? act.reason().rule() : "nobody")
        .coverage(
            coverage -> {
              for (String rule : definesMembers) {
                coverage.check(rule).count(count -> count > 50);
              }
            });
  }

  private static Decision decision(Snapshot snapshot) {
    return Reconciler.decide(snapshot, Policy.of("rs0"), Scene.NOW);
  }
}
