package io.setkeeper.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.MongoVersion;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The way back from 6.0 to 5.0. */
class RollbackTest {
  private static final MongoVersion V5 = new MongoVersion(5, 0);
  private static final MongoVersion V6 = new MongoVersion(6, 0);
  private static final Compatibility UNFINISHED = new Compatibility(V6, V5, false);

  @Test
  void theWayBackIsOpenUntilTheFeaturesAreRaised() {
    assertThat(next(false, "", healthy(UNFINISHED)))
        .isEqualTo(new Next.Do<>(Rollback.Step.REPLACE_PODS));
    assertThat(next(false, "", healthy(new Compatibility(V6, V6, false))))
        .isEqualTo(new Next.Refuse<>(UpgradePlanReason.NO_WAY_BACK.with("mongo:5.0", V6)));
    assertThat(next(false, "", healthy(new Compatibility(V6, V5, true))))
        .isEqualTo(new Next.Refuse<>(UpgradePlanReason.NO_WAY_BACK.with("mongo:5.0", V5)));
  }

  @Test
  void anOrderForTheFeaturesIsWithdrawnBeforeThePodsGoBack() {
    assertThat(next(false, "6.0", healthy(UNFINISHED)))
        .isEqualTo(new Next.Do<>(Rollback.Step.WITHDRAW_ORDER));
  }

  @Test
  void aPodThatCantGetReadyDoesNotStopTheWayBack() {
    SetState halted =
        new SetState(
            Optional.of(new SetState.RollOut(1, 3, Optional.of("there is no such image"))),
            Optional.of(UNFINISHED),
            Optional.of("db-2 is not ready"));

    assertThat(next(false, "", halted)).isEqualTo(new Next.Do<>(Rollback.Step.REPLACE_PODS));
    assertThat(next(true, "", halted))
        .isEqualTo(new Next.Wait<>(RollOutReason.PODS_REPLACED.with(1, 3)));
  }

  @Test
  void theNotesStayUntilTheSetIsHealthy() {
    Compatibility former = new Compatibility(V5, V5, false);
    SetState syncing =
        new SetState(Optional.empty(), Optional.of(former), Optional.of("db-2 syncs"));

    assertThat(next(true, "", syncing))
        .isEqualTo(new Next.Wait<>(RollOutReason.SET_NOT_HEALTHY.with("db-2 syncs")));
    assertThat(next(true, "", healthy(former)))
        .isEqualTo(new Next.Do<>(Rollback.Step.REMOVE_NOTES));
  }

  @Test
  void aPrimaryThatDoesNotReportTheFeaturesKeepsThePodsAsTheyAre() {
    SetState unknown =
        new SetState(
            Optional.of(new SetState.RollOut(1, 3, Optional.empty())),
            Optional.empty(),
            Optional.empty());

    assertThat(next(false, "", unknown))
        .isEqualTo(new Next.Wait<>(UpgradePlanReason.FEATURES_UNKNOWN.with()));
  }

  private static Next<Rollback.Step> next(boolean isInTemplate, String order, SetState set) {
    Rollback rollback =
        new Rollback(
            "mongo:5.0",
            V5,
            isInTemplate,
            Optional.of(V5),
            Optional.of(order).filter(it -> !it.isEmpty()),
            true);
    return rollback.next(set, rollback.left());
  }

  private static SetState healthy(Compatibility now) {
    return new SetState(Optional.empty(), Optional.of(now), Optional.empty());
  }
}
