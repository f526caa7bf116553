package io.setkeeper.operations.security.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.RollOutReason;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.plan.TlsUse;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.pod.PodTls;
import io.setkeeper.manifests.pod.TlsSecret;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.testkit.kubernetes.StrategicMerge;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** The steps of a set whose pods follow each new template at once. */
class TlsProcedureTest {
  private static final MongoSet SET = FakeSet.described("db", "rs0", 3);

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final FakeSet set = new FakeSet(fixture, "db", 3);
  private final ObjectNode template =
      set.statefulSet.withObject("/spec").putObject("template").setAll(Template.plain());
  private final List<TlsMode> history = new ArrayList<>();
  private TlsSecret secret = Template.SECRET;
  private List<String> plainClients = List.of();
  private int reads;

  /** What somebody else does before each read. */
  private Runnable meanwhile = () -> {};

  TlsProcedureTest() {
    set.afterPatch(_ -> history.add(PodTls.of(Template.read(template)).use().mode()));
  }

  private final class Reader implements TlsMembers {
    @Override
    public MongoSet set() {
      return SET;
    }

    @Override
    public ObservedSet read() {
      reads++;
      meanwhile.run();
      return set.read();
    }

    @Override
    public PodTemplate template(ObservedSet seen) {
      return Template.read(Json.at(seen.statefulSet(), "spec", "template"));
    }

    @Override
    public List<StepReason> warnings(ObservedSet seen) {
      return List.of();
    }

    @Override
    public List<String> plainClients(ObservedSet seen) {
      return plainClients;
    }

    @Override
    public void close() {}
  }

  private Operation operation(TlsMode mode, String... faults) {
    TlsChecks checks =
        new TlsChecks(new TlsGoal(mode, Optional.of(secret), false), List.of(faults), true);
    return new Operation(
        () -> new TlsProcedure(new Reader(), fixture.patches(), checks, List.of()));
  }

  private StepResult change(TlsMode mode, String... faults) {
    return ProcedureFixture.results(operation(mode, faults)).getLast();
  }

  private static StepResult cantBegin(TlsMode mode, StepReason obstacle) {
    return new StepResult.Blocked(
        TlsReason.CANT_BEGIN.with(mode, obstacle),
        false,
        List.of(OperationReason.SET_STAYS.with()));
  }

  /** Halts the step to allowTLS at the pod db-2. */
  private void halt() {
    set.fail("b", "it crashes", true);
    declare(TlsMode.ALLOW);
  }

  /** Changes the pod template, as an earlier call would have. */
  private void declare(TlsMode mode) {
    new TlsGoal(mode, Optional.of(Template.SECRET), false)
        .patch(Template.read(template), TlsUse.of(mode))
        .ifPresent(patch -> template.setAll(StrategicMerge.patched(template, patch)));
  }

  @Test
  void noModeIsLeftOut() {
    change(TlsMode.PREFER);
    change(TlsMode.REQUIRE);
    change(TlsMode.DISABLED);

    assertThat(history)
        .containsExactly(
            TlsMode.ALLOW,
            TlsMode.PREFER,
            TlsMode.REQUIRE,
            TlsMode.PREFER,
            TlsMode.ALLOW,
            TlsMode.DISABLED);
    assertThat(template).isEqualTo(Template.plain());
  }

  @Test
  void disablingTlsRemovesTheMarkOfACertificateRotationInItsLastRollout() {
    change(TlsMode.PREFER);
    template
        .withObject("/metadata/annotations")
        .put(Annotations.CERTIFICATES_MARK, "ca.certificate");
    history.clear();

    change(TlsMode.DISABLED);

    assertThat(history).containsExactly(TlsMode.ALLOW, TlsMode.DISABLED);
    assertThat(template.findValues(Annotations.CERTIFICATES_MARK)).isEmpty();
  }

  @Test
  void aFaultOfTheCertificateIsNamedBeforeAnythingChanges() {
    assertThat(change(TlsMode.PREFER, "the certificate lacks a name"))
        .isEqualTo(
            cantBegin(
                TlsMode.ALLOW,
                TlsReason.FAULTY_SECRET.with("mongo-tls", "the certificate lacks a name")));
    assertThat(history).isEmpty();
  }

  @Test
  void clientsWithoutTlsAreNamedBeforeTheyAreShutOut() {
    plainClients = List.of("10.0.0.7 (shop)");

    assertThat(change(TlsMode.REQUIRE))
        .isEqualTo(cantBegin(TlsMode.REQUIRE, TlsReason.PLAIN_CLIENTS.with(plainClients)));
    assertThat(history).containsExactly(TlsMode.ALLOW, TlsMode.PREFER);
  }

  @Test
  void aStepIsTakenBackInItsMiddle() {
    declare(TlsMode.ALLOW);
    set.stallAfterOnePod(history::isEmpty);
    declare(TlsMode.PREFER);

    change(TlsMode.DISABLED);

    assertThat(history).containsExactly(TlsMode.ALLOW, TlsMode.DISABLED);
  }

  /** Otherwise the first pod with the other Secret could not reach the others. */
  @Test
  void allMembersHaveAnotherSecretBeforeTheyUseIt() {
    declare(TlsMode.ALLOW);
    secret = new TlsSecret("other-tls", TlsSecret.CERTIFICATE, TlsSecret.CA);

    change(TlsMode.PREFER);

    assertThat(history).containsExactly(TlsMode.ALLOW, TlsMode.PREFER);
    assertThat(PodTls.of(Template.read(template)).secret()).contains(secret);
  }

  @Test
  void podsThatUseTlsAreReplacedBeforeAnyGetsAnotherSecret() {
    declare(TlsMode.PREFER);
    set.stallAfterOnePod(() -> reads <= 2);
    declare(TlsMode.ALLOW);
    secret = new TlsSecret("other-tls", TlsSecret.CERTIFICATE, TlsSecret.CA);

    change(TlsMode.PREFER);

    assertThat(history).containsExactly(TlsMode.ALLOW, TlsMode.PREFER);
  }

  /** A pod whose node is gone stays for ever. */
  @Test
  void aDeletedPodThatDoesNotGoIsNamed() {
    halt();
    set.pod(2).withObject("/metadata").put("deletionTimestamp", "2026-01-01T00:00:00Z");
    fixture.controller().holding("db-2"::equals);

    assertThat(change(TlsMode.PREFER))
        .isEqualTo(new StepResult.Waiting(RollOutReason.POD_ENDING.with("db-2")));
    assertThat(fixture.requests("DELETE")).isEmpty();
  }

  @Test
  void aPodThatDidNotStartGetsOneMoreTryInEachCall() {
    halt();

    assertThat(change(TlsMode.PREFER))
        .isInstanceOfSatisfying(
            StepResult.Blocked.class,
            blocked -> {
              assertThat(blocked.why().code()).isEqualTo(RollOutReason.POD_FAILS);
              assertThat(blocked.advice()).containsExactly(TlsReason.RUN_AGAIN_OR_RETURN.with());
            });
    assertThat(fixture.requests("DELETE")).hasSize(1);
  }

  @Test
  void aPodThatDidNotStartStaysWhileItsSecretIsFaulty() {
    halt();

    assertThat(change(TlsMode.PREFER, "it has expired"))
        .isEqualTo(
            StepResult.Blocked.refused(
                TlsReason.POD_CANT_USE_SECRET.with("mongo-tls", "it has expired")));
    assertThat(fixture.requests("DELETE")).isEmpty();
  }

  @Test
  void aSetWithoutASidecarIsNotReportedAsDone() {
    template.withArray("/spec/containers").remove(1);

    assertThat(change(TlsMode.PREFER))
        .isEqualTo(cantBegin(TlsMode.ALLOW, OperationReason.NO_SIDECAR.with()));
  }

  @Test
  void tlsThatIsOffAlreadyNeedsNoSidecar() {
    template.withArray("/spec/containers").remove(1);

    assertThat(change(TlsMode.DISABLED)).isInstanceOf(StepResult.Done.class);
    assertThat(history).isEmpty();
  }

  @Test
  void switchingOffNeedsNoCheckIfItReplacesNoPod() {
    template.withArray("/spec/containers").remove(0);
    ObjectNode sidecar = (ObjectNode) template.at("/spec/containers/0");
    sidecar.remove("readinessProbe");
    sidecar.withArray("env").addObject().put("name", "MONGO_SSL_ENABLED").put("value", "true");

    assertThat(change(TlsMode.DISABLED)).isInstanceOf(StepResult.Done.class);
    assertThat(history).isEmpty();
  }

  @Test
  void tlsThatStaysOnWithoutASidecarIsNotReportedAsOff() {
    declare(TlsMode.ALLOW);
    template.withArray("/spec/containers").remove(1);

    assertThat(change(TlsMode.DISABLED))
        .isEqualTo(cantBegin(TlsMode.DISABLED, OperationReason.NO_SIDECAR.with()));
  }

  @Test
  void thePlanNamesAnObstacleOnceAndChangesNothing() {
    try (Operation operation = operation(TlsMode.REQUIRE, "it has expired")) {
      assertThat(operation.plan().steps())
          .extracting(Plan.Step::obstacles)
          .containsExactly(
              List.of(TlsReason.FAULTY_SECRET.with("mongo-tls", "it has expired")),
              List.of(),
              List.of(TlsReason.CLIENTS_CHECKED_LATER.with()));
    }
    assertThat(fixture.api().requests()).noneMatch(request -> request.startsWith("PATCH"));
  }

  @Test
  void eachStepAndTheNextCommandAreReported() {
    RuntimeTarget runtime = fixture.runtime();
    Operation operation = operation(TlsMode.PREFER);
    List<StepReason> reasons = new ArrayList<>(operation.plan().state());
    for (StepResult result : ProcedureFixture.results(operation)) {
      switch (result) {
        case StepResult.Applied it -> reasons.add(it.what());
        case StepResult.Done it -> reasons.addAll(it.summary());
        default -> assertThat(result).isEqualTo(new StepResult.Begun(List.of()));
      }
    }

    assertThat(reasons)
        .map(new Wording(runtime, SET)::of)
        .startsWith(
            "rs0 runs with --tlsMode disabled",
            "Replacing the pods one at a time, restarting them with --tlsMode allowTLS",
            "Replacing the pods one at a time, restarting them with --tlsMode preferTLS",
            "rs0 runs with --tlsMode preferTLS: members and sidecars use TLS, and it is optional"
                + " for clients",
            "When all clients connect with tls=true: setkeeper tls on --require statefulset/db"
                + runtime.options("shop"));
  }

  @Test
  void aProbeThatWouldFailIsNamed() {
    ((ObjectNode) template.at("/spec/containers/0"))
        .set(
            "readinessProbe",
            Json.parse(
                """
                {"exec": {"command": ["sh", "-c", "mongosh --eval 'db.hello()'"]}}
                """));

    assertThat(change(TlsMode.REQUIRE))
        .isEqualTo(
            cantBegin(TlsMode.REQUIRE, TlsReason.PLAIN_SHELL.with("readinessProbe", "mongo")));
  }

  @Test
  void aCallStopsWhenSomebodyElseSwitchesTlsOff() {
    set.stallAfterOnePod(() -> true);
    declare(TlsMode.ALLOW);
    meanwhile = () -> template.setAll(reads <= 2 ? Json.object() : Template.plain());

    assertThat(change(TlsMode.PREFER))
        .isEqualTo(new StepResult.Blocked(OperationReason.TAKEN_BACK.with(), true, List.of()));
    assertThat(history).isEmpty();
  }

  @Test
  void declaredUsersAreNotShutOutForLackOfCertificates() {
    set.annotations().put("setkeeper.io/users", "app");

    assertThat(change(TlsMode.PREFER))
        .isEqualTo(cantBegin(TlsMode.ALLOW, TlsReason.USERS_HAVE_NO_CERTIFICATES.with()));
  }

  @Test
  void aSetWithOutsideAddressesKeepsTls() {
    declare(TlsMode.REQUIRE);
    set.annotations().put("setkeeper.io/external", "db-{ordinal}.example.org");

    assertThat(change(TlsMode.DISABLED))
        .isEqualTo(cantBegin(TlsMode.PREFER, TlsReason.HORIZONS.with()));
    assertThat(history).isEmpty();
  }

  @Test
  void tlsIsNotRequiredWhileAUserDeclinesIt() {
    declare(TlsMode.REQUIRE);
    set.annotations().put("setkeeper.io/users", "app");
    fixture
        .api()
        .with(
            "GET /api/v1/namespaces/shop/secrets/app",
            """
            {"metadata": {"name": "app"}, "stringData": {"username": "a", "password": "p", "database": "shop",
             "roles": "read", "connectionOptions": "tls=false"}}\
            """);
    assertThat(change(TlsMode.PREFER)).asString().contains("USERS_KEEP_TLS");

    assertThat(change(TlsMode.REQUIRE))
        .isEqualTo(cantBegin(TlsMode.REQUIRE, TlsReason.PLAIN_USERS.with(List.of("app"))));
  }
}
