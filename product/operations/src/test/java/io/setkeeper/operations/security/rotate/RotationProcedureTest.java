package io.setkeeper.operations.security.rotate;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.plan.SecretRotationReason;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.SideEffectReason;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.template.SecretEntry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Rotations in a set whose Kubernetes does at once what it is asked for. */
class RotationProcedureTest {
  private static final SecretEntry KEY = new SecretEntry("access", "key");

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final OperationTarget target =
      fixture.target(FakeSet.described("db", "rs0", 1), InstantSource.system());

  private RotatingMembers with(String key, String text) {
    return new RotatingMembers(fixture, Map.of(key, text));
  }

  private SetProcedure keyRotation(RotatingMembers objects, Optional<String> wanted) {
    KeyFileEntry file = new KeyFileEntry(target.kube(), "shop", KEY);
    return new RotationProcedure<>(
        target, objects.template(), objects, new KeyRotator(file, wanted, target.patches()));
  }

  private SetProcedure passwordRotation(RotatingMembers objects) {
    PasswordEntry password =
        new PasswordEntry(
            target.kube(), "shop", new SecretEntry("access", "password"), "keeper", "admin");
    return new RotationProcedure<>(
        target,
        objects.template(),
        objects,
        new PasswordRotator(
            password, Optional.of("staple"), objects, target.patches(), target.clock()));
  }

  @Test
  void aDelayedMemberKeepsThePreviousPasswordForItsDelay() {
    RotatingMembers objects = with("password", "horse");
    objects.set.members =
        List.of(
            objects.set.members.getFirst(), Member.newcomer(1, FakeSet.host(1)).withDelaySecs(60));

    assertThat(new Operation(() -> passwordRotation(objects)).plan().notes())
        .contains(SideEffectReason.USERS_LATE.with("db-1", Duration.ofMinutes(1)));
  }

  @Test
  void theMembersHaveBothKeysBeforeTheFormerOneGoes() {
    RotatingMembers objects = with("key", "b2xk\n");

    List<StepResult> results = ProcedureFixture.results(keyRotation(objects, Optional.of("bmV3")));

    assertThat(objects.history())
        .containsExactly("{key=- b2xk\n- bmV3\n}", "pods", "{key=bmV3\n}", "pods");
    assertThat(results.getLast()).isInstanceOf(StepResult.Done.class);
    assertThat(results.toString()).doesNotContain("bmV3", "b2xk");
    assertThat(fixture.requests("PATCH /api/v1"))
        .satisfiesExactly(
            first -> assertThat(first).contains("\"resourceVersion\":\"7\""),
            second -> assertThat(second).contains("\"resourceVersion\":\"8\""));
  }

  @Test
  void aPlanHasTheStepsAndChangesNothing() {
    RotatingMembers objects = with("key", "b2xk\n");

    Plan plan = new Operation(() -> keyRotation(objects, Optional.empty())).plan();

    assertThat(plan.steps())
        .extracting(step -> step.what().code())
        .containsExactly(
            RotationReason.ADD_KEY,
            RotationReason.REPLACE_PODS,
            RotationReason.REMOVE_KEY,
            RotationReason.REPLACE_PODS);
    assertThat(fixture.api().requests()).allMatch(request -> request.startsWith("GET"));
  }

  @Test
  void aRotationThatHasBegunIsFinishedAndNoOtherBegins() {
    RotatingMembers objects = with("key", "- b2xk\n- bmV3\n");
    SetProcedure rotation = keyRotation(objects, Optional.empty());

    assertThat(rotation.plan(rotation.read()).state())
        .containsExactly(RotationReason.KEY_BEGUN.with());
    ProcedureFixture.results(rotation);

    assertThat(objects.history()).containsExactly("pods", "{key=bmV3\n}", "pods");
  }

  @Test
  void aSetThatHasTheWantedKeyNeedNotBeHealthy() {
    RotatingMembers objects = with("key", "bmV3\n");
    objects.fallIll();

    assertThat(ProcedureFixture.results(keyRotation(objects, Optional.of("bmV3"))).getLast())
        .isEqualTo(new StepResult.Done(List.of(RotationReason.KEY_IN_USE.with())));
  }

  @Test
  void noRotationBeginsOnASetThatIsNotHealthy() {
    RotatingMembers objects = with("key", "b2xk\n");
    objects.fallIll();

    assertThat(ProcedureFixture.results(keyRotation(objects, Optional.empty())))
        .containsExactly(
            new StepResult.Blocked(
                SecretRotationReason.NOT_HEALTHY.with("No primary"),
                true,
                List.of(RotationReason.NEEDS_HEALTH.with())));
  }

  @Test
  void aSecretThatHelmWouldWriteBackIsNotChanged() {
    RotatingMembers objects = with("key", "b2xk\n");
    objects.labelSecret("app.kubernetes.io/managed-by", "Helm");
    StepReason owned =
        RotationReason.SECRET_OWNED.with("Helm", "access", RotationReason.KEY_BY_HAND.with());

    assertThat(ProcedureFixture.results(keyRotation(objects, Optional.empty())))
        .containsExactly(
            new StepResult.Blocked(
                RotationReason.CANT_BEGIN.with(owned),
                false,
                List.of(OperationReason.SET_STAYS.with())));
  }

  @Test
  void theSecretHasTheNextPasswordBeforeTheUser() {
    RotatingMembers objects = with("password", "old");
    objects.answer(new Outcome.Unknown("no answer"), new Outcome.Done());

    List<StepResult> results = ProcedureFixture.results(passwordRotation(objects));

    assertThat(objects.history())
        .containsExactly(
            "{password=old, password-next=staple}",
            "user=staple",
            "user=staple",
            "{password=staple}",
            "pods");
    assertThat(results).contains(new StepResult.Waiting(RotationReason.USER_UNCONFIRMED.with()));
    assertThat(results.toString()).doesNotContain("staple");
  }

  @Test
  void aUserThatCantBeChangedKeepsItsPassword() {
    RotatingMembers objects = with("password", "old");
    objects.answer(new Outcome.Refused("11 UserNotFound"));

    assertThat(ProcedureFixture.results(passwordRotation(objects)).getLast())
        .isEqualTo(
            StepResult.Blocked.refused(
                RotationReason.USER_REFUSED.with(
                    "keeper", "admin", "11 UserNotFound", "password-next", "access")));
    assertThat(objects.texts()).containsEntry("password", "old");
  }

  @Test
  void aSiteKeepsBothKeysUntilTheOtherSiteHasTheNewOne() {
    RotatingMembers objects = with("key", "b2xk\n");
    objects.set.site = Optional.of(SiteRole.ACTIVE);
    assertThat(ProcedureFixture.results(keyRotation(objects, Optional.of("bmV3"))))
        .asString()
        .containsSubsequence("KEY_ON_BOTH", "KEY_ADDED", "KEY_MISSING");
    assertThat(objects.texts()).containsEntry("key", "- b2xk\n- bmV3\n");
    objects.unprepared = List.of();
    ProcedureFixture.results(keyRotation(objects, Optional.empty()));
    assertThat(objects.texts()).containsEntry("key", "bmV3\n");
  }

  @Test
  void aStandbyGeneratesNoKeyOfItsOwn() {
    RotatingMembers objects = with("key", "b2xk\n");
    objects.set.asStandby();
    assertThat(ProcedureFixture.results(keyRotation(objects, Optional.empty())))
        .singleElement()
        .asString()
        .contains("BEGIN_ON_ACTIVE");
  }
}
