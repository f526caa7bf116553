package io.setkeeper.operations.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.RollOutReason;
import io.setkeeper.core.plan.UpgradePlanReason;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.StepResult;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The way back from an upgrade that has stopped at its first pod. */
class RollbackProcedureTest {

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final UpgradingSet mongods = new UpgradingSet(fixture);
  private final FakeSet set = mongods.set;

  private List<StepResult> goBack(Supplier<ObservedSet> reader) {
    return ProcedureFixture.results(
        new RollbackProcedure(mongods.client(reader), Optional.empty()));
  }

  private boolean isDeleted() {
    return !fixture.requests("DELETE " + ProcedureFixture.PODS).isEmpty();
  }

  /** The template was changed back, so both revisions are the former one from the beginning. */
  private void stopAtTheFirstPod() {
    set.statefulSet.withObject("/spec").put("replicas", 3);
    String former = set.read().image();
    set.annotations().put(Annotations.FORMER_IMAGE, former).put(Annotations.FORMER_SERIES, "5.0");
    set.fail("b", "it crashes", false);
    set.mongod().put("image", "mongo:6.0");
    fixture.controller().settle();
    set.mongod().put("image", former);
  }

  @Test
  void aPodThatKubernetesWaitsForIsDeletedAndTheNotesAreRemovedInTheEnd() {
    stopAtTheFirstPod();

    assertThat(goBack(set::read))
        .contains(new StepResult.Applied(OperationReason.POD_DELETED.with("db-2")))
        .last()
        .isInstanceOf(StepResult.Done.class);
    assertThat(fixture.api().requests().getLast())
        .contains("PATCH", "former-image\":null", "former-release\":null");
  }

  @Test
  void noPodIsDeletedWhileAnotherOneIsUnavailable() {
    stopAtTheFirstPod();
    set.pod(1).remove("status");

    assertThat(goBack(set::read))
        .endsWith(new StepResult.Waiting(RollOutReason.PODS_REPLACED.with(2, 3)));
    assertThat(isDeleted()).isFalse();
  }

  @Test
  void nothingGoesBackIfKubernetesMayTakeSeveralPodsAtATime() {
    set.statefulSet.withObject("/spec/updateStrategy/rollingUpdate").put("maxUnavailable", 2);

    assertThat(goBackWithoutPrimary("")).asString().contains("SEVERAL_PODS_AT_A_TIME");
    assertThat(fixture.api().requests()).isEmpty();
  }

  @Test
  void aSetThatWasNotUpgradedNamesNoImageToReturnTo() {
    assertThat(goBack(set::read))
        .endsWith(StepResult.Blocked.refused(UpgradeReason.NO_FORMER_IMAGE.with()));
  }

  @ParameterizedTest
  @CsvSource({
    "ours/db:5.0.31-fips, WILL_RETURN",
    "mongo:6.0, WILL_RETURN",
    "ours/db:6.1, IMAGE_WITHOUT_RELEASE",
    "mongo:8, IMAGE_WITHOUT_RELEASE",
    "mongo:4.4, NO_WAY_BACK",
    "mongo:7.0, NO_WAY_BACK"
  })
  void aNamedImageMustBeKnownToOpenTheData(String image, String code) {
    RollbackProcedure back = new RollbackProcedure(mongods.client(set::read), Optional.of(image));

    if (code.equals("WILL_RETURN")) {
      assertThat(back.plan(set.read()).closing())
          .containsExactly(UpgradeReason.WILL_RETURN.with(image));
    } else {
      assertThat(ProcedureFixture.results(back).getLast()).asString().contains(code);
      assertThat(fixture.api().requests()).noneMatch(request -> request.startsWith("PATCH"));
    }
  }

  /** The only member has the new image, and its mongod does not start. */
  private StepResult goBackWithoutPrimary(String order) {
    set.fail("b", "it crashes", false);
    set.mongod().put("image", "mongo:6.0");
    set.annotations()
        .put(Annotations.FORMER_IMAGE, "mongo:5.0")
        .put(Annotations.FORMER_SERIES, "5.0")
        .put(Annotations.COMPATIBILITY, order);
    return goBack(() -> mongods.history.isEmpty() ? set.read(FakeSet.NO_MEMBERS) : set.read())
        .getLast();
  }

  @Test
  void aSingleMemberThatDoesNotStartGoesBackWithoutAPrimary() {
    assertThat(goBackWithoutPrimary("")).isInstanceOf(StepResult.Done.class);
    assertThat(mongods.history).containsExactly("mongo:5.0");
  }

  @Test
  void afterAnOrderForTheNewFeaturesOnlyAPrimaryKnowsWhetherThereIsAWayBack() {
    assertThat(goBackWithoutPrimary("6.0"))
        .isEqualTo(new StepResult.Waiting(UpgradePlanReason.FEATURES_UNKNOWN.with()));
    assertThat(fixture.api().requests()).noneMatch(request -> request.startsWith("PATCH"));
  }
}
