package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.loop.DryRun;
import io.setkeeper.core.loop.PreStopWait;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.state.SidecarMemory;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.testkit.Any;
import io.setkeeper.testkit.Property;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Properties of every decision, on random sets. */
class ReconcilerPropertiesTest {
  private static final int TRIES = 20_000;

  /** A property proves nothing about a rule that never acts, so each rule must have acted often. */
  private static final int OFTEN = 50;

  private static Snapshot primary(Any any) {
    return any.value(parts -> AnySet.ofPrimary(parts.random()));
  }

  private static Snapshot anybody(Any any) {
    return any.value(parts -> AnySet.ofAnybody(parts.random()));
  }

  @Test
  void noDecisionOfThePrimarysKeeperIsUnsafe() {
    Property.sample(
            TRIES,
            any -> {
              Snapshot snapshot = primary(any);
              Decision decision = decision(snapshot);
              Safety.check(snapshot, decision);
              any.count(actingRule(decision));
            })
        .requireMoreThan(
            OFTEN,
            "hand-over-before-leaving",
            "record-first",
            "no-vote-without-data",
            "remove-what-was-scaled-away",
            "lasting-names",
            "newcomers-without-vote",
            "one-vote-at-a-time",
            "wishes-of-members");
  }

  @Test
  void noDecisionOfAnotherKeeperIsUnsafe() {
    Property.sample(
            TRIES,
            any -> {
              Snapshot snapshot = anybody(any);
              Decision decision = decision(snapshot);
              Safety.check(snapshot, decision);
              any.count(actingRule(decision));
            })
        .requireMoreThan(OFTEN, "recover-by-order", "stand-where-waiting-is-needless");
  }

  @Test
  void theSameSnapshotHasTheSameDecision() {
    Property.sample(
        1_000,
        any -> {
          Snapshot snapshot = primary(any);
          assertThat(decision(snapshot)).isEqualTo(decision(snapshot));
        });
  }

  @Test
  void nobodyActsWhoDoesNotKnowTheStatefulSet() {
    Property.sample(
        1_000,
        any -> {
          Snapshot snapshot = anybody(any);
          Snapshot unknown =
              new Snapshot(
                      snapshot.self(),
                      new StatefulSetView.Unknown("the API server is away"),
                      snapshot.pods(),
                      snapshot.pvcs(),
                      snapshot.record(),
                      snapshot.lease(),
                      snapshot.mongods())
                  .withMemory(snapshot.memory());
          Decision decision = decision(unknown);
          boolean isFenced = decision.reason().rule().equals(Fencing.RULE);
          assertThat(decision instanceof Decision.Wait || isFenced).as("%s", decision).isTrue();
        });
  }

  @Test
  void whatEverIsFoundCanBeExplained() {
    Property.sample(
        1_000,
        any -> {
          Snapshot snapshot = anybody(any);
          assertThatCode(() -> DryRun.of(snapshot, Policy.of("rs0"), Scene.NOW))
              .doesNotThrowAnyException();
        });
  }

  @Test
  void theGateOpensBeforeTheGracePeriodEnds() {
    Property.sample(
        1_000,
        any -> {
          Snapshot snapshot = anybody(any);
          PreStopWait hook = new PreStopWait(snapshot.self(), Scene.NOW, Scene.GRACE);
          Reconciliation step =
              new Reconciliation(
                  snapshot, decision(snapshot), Optional.empty(), SidecarMemory.NONE);
          assertThat(
                  hook.answer(
                      Optional.of(new PreStopWait.Seen(step, Scene.NOW)),
                      Scene.NOW.plus(Scene.GRACE).minusSeconds(1),
                      PreStopCheck::answer))
              .isInstanceOf(PreStopCheck.Open.class);
        });
  }

  private static String actingRule(Decision decision) {
    return decision instanceof Decision.Act act ? act.reason().rule() : "nobody";
  }

  private static Decision decision(Snapshot snapshot) {
    return Reconciler.decide(snapshot, Policy.of("rs0"), Scene.NOW);
  }
}
