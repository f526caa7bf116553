package io.setkeeper.operations.security.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.ClientConnection;
import io.setkeeper.operations.security.auth.AuthRequest.Change;
import io.setkeeper.testkit.FakeApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

class AuthProcedureTest {
  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final FakeApi api = fixture.api();
  private final List<String> changes = new ArrayList<>();
  private final FakeMembers members = new FakeMembers(fixture, "db", changes::add);
  private final FakeSet set = members.set;
  private boolean insists;

  AuthProcedureTest() {
    fixture.objects().after("create secrets", _ -> changes.add("Secret"));
  }

  private Operation operation(Change change) {
    AuthRequest request = new AuthRequest(change, Optional.empty(), insists, insists);
    AuthSecret secret = new AuthSecret(fixture.kube(), "shop", "db-auth");
    ObservedSet seen = set.read();
    List<PodTemplate> present = new ArrayList<>(List.of(members.template(seen)));
    seen.podObjects().forEach(pod -> present.add(new PodObject(pod).template(ConfigMaps.NONE)));
    AuthMode target = request.target(AuthOperation.mode(present));
    return new Operation(
        () -> new AuthProcedure(members, fixture.patches(), secret, request, target));
  }

  /** Returns the results as text. Each step is made by a new call, as after a kill. */
  private String run(Change change) {
    List<StepResult> results = new ArrayList<>();
    do {
      try (Operation operation = operation(change)) {
        results.add(operation.step());
        results.add(operation.step());
      }
    } while (results.getLast() instanceof StepResult.Applied && results.size() < 20);
    return results.toString();
  }

  private void isRefused(Change change, AuthReason why) {
    assertThat(run(change)).containsSubsequence("Blocked", why.name());
    assertThat(api.requests()).allMatch(request -> request.startsWith("GET"));
    assertThat(changes).isEmpty();
  }

  private void secret(String entry, String text) {
    ObjectNode secret = Json.object();
    secret
        .putObject("stringData")
        .put("username", "ann")
        .put("password", "p")
        .put("key", "abcdefgh")
        .put(entry, text);
    fixture.objects().put("/api/v1/namespaces/shop/secrets/db-auth", secret);
  }

  private static ClientConnection client(String application, String user, boolean inSession) {
    return new ClientConnection(
        "10.0.0.7",
        application,
        "nodejs",
        Optional.of(user).filter(it -> !it.isEmpty()),
        inSession);
  }

  @Test
  void aDelayedMemberGetsTheNewUsersLate() {
    set.members = set.members.stream().map(it -> it.id() == 2 ? it.withDelaySecs(60) : it).toList();

    assertThat(operation(Change.ON).plan().notes()).asString().contains("USERS_LATE");
  }

  @Test
  void secretAndUserAreCreatedOnce() {
    List.of(Change.REQUIRE, Change.ON, Change.OFF, Change.OFF_FOR_CLIENTS, Change.ON)
        .forEach(this::run);

    assertThat(changes)
        .containsExactly(
            "Secret",
            "setkeeper@admin",
            "TRANSITION",
            "REQUIRED",
            "TRANSITION",
            "OFF",
            "TRANSITION");
  }

  @Test
  void aGivenSecretNamesTheUserAndItsPasswordIsInNoResult() {
    secret("password", "correct horse");

    assertThat(run(Change.ON)).doesNotContain("horse");
    assertThat(changes).containsExactly("ann@admin", "TRANSITION");
  }

  @ParameterizedTest
  @ValueSource(strings = {"secret\n", "secret\r\n", "\uFEFFsecret", "s\0e\0", " "})
  void aPasswordFromAnEditorIsRefused(String password) {
    secret("password", password);

    isRefused(Change.ON, AuthReason.FAULTY_ENTRY);
  }

  @Test
  void aKeyWithWhichMongodWouldNotStartIsRefused() {
    secret("key", "not_base64!");

    isRefused(Change.ON, AuthReason.FAULTY_KEY);
  }

  @Test
  void somebodyElsesUserIsNeverChanged() {
    members.users.put("setkeeper@admin", List.of("read@shop"));
    isRefused(Change.ON, AuthReason.USER_TAKEN);

    secret("username", "setkeeper");
    isRefused(Change.ON, AuthReason.USER_IS_NOT_ROOT);

    members.users.put("setkeeper@admin", List.of("root@admin"));
    members.acceptsPassword = false;
    isRefused(Change.ON, AuthReason.OTHER_PASSWORD);
  }

  @Test
  void onlyClientsThatWouldLoseTheirAccessAreNamed() {
    members.users.putAll(Map.of("app@shop", List.of("read@shop"), "bare@shop", List.of()));
    members.connections =
        Optional.of(
            List.of(
                client("shop", "", false),
                client("shop", "app@shop", true),
                client("setkeeper-backup", "", true),
                client("cron\n", "", false),
                client("", "bare@shop", false),
                client("", "", true)));

    isRefused(Change.REQUIRE, AuthReason.WOULD_SHUT_OUT);
    insists = true;

    assertThat(run(Change.REQUIRE))
        .contains(
            "[10.0.0.7 (cron?), 10.0.0.7 (nodejs)]",
            "USER_WITHOUT_ROLES{user=bare@shop}",
            "read@shop");
    assertThat(changes).endsWith("REQUIRED");
  }

  @Test
  void aMemberThatDoesNotReportItsClientsIsWaitedFor() {
    members.connections = Optional.empty();

    assertThat(run(Change.REQUIRE)).containsSubsequence("Waiting", "NO_ANSWER");
    assertThat(changes).isEmpty();
  }

  @Test
  void writesThatMayCountTwiceMustBeAccepted() {
    members.run(new MongoVersion(7, 0));

    isRefused(Change.REQUIRE, AuthReason.OLD_RELEASE);
    insists = true;

    assertThat(run(Change.REQUIRE))
        .containsSubsequence("Begun", "OLD_RELEASE", "Done")
        .doesNotContain("WRITES_DRAINED");
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1, 2, TAKEOVER",
    "2, 1, 2, TAKEOVER",
    "1, 0, 0, NO_SUCCESSOR",
    "3, 1, 2, Done",
    "0, 1, 1, Done"
  })
  void prioritiesDecideWhetherASidecarMakesTheSwitchover(
      int first, int second, int third, String result) {
    members.prioritize(first, second, third);

    assertThat(run(Change.REQUIRE)).contains(result);
  }

  @ParameterizedTest
  @CsvSource({
    "--eval rs.status(), ANONYMOUS_SHELL",
    "--eval db.hello(), Done",
    "-u ann --eval rs.status(), Done"
  })
  void onlyAProbeThatWouldFailIsNamed(String arguments, String result) {
    set.mongod()
        .withArray("/readinessProbe/exec/command")
        .add("sh")
        .add("-c")
        .add("mongosh " + arguments);

    assertThat(run(Change.REQUIRE)).contains(result);
  }

  @ParameterizedTest
  @CsvSource({"--shardsvr, SHARDED", "--config=/etc/mongod.conf, OPTIONS_ELSEWHERE"})
  void someSetsNeedStepsByHand(String option, AuthReason why) {
    set.mongod().withArray("command").add(option);

    isRefused(Change.ON, why);
  }

  @Test
  void aSetThatIsReachedFromOutsideKeepsAuthentication() {
    set.mongod().withArray("command").add("--keyFile=/key");
    members.addHorizons();

    isRefused(Change.OFF_FOR_CLIENTS, AuthReason.REACHED_FROM_OUTSIDE);
  }

  @Test
  void thePlanChangesNothing() {
    try (Operation operation = operation(Change.REQUIRE)) {
      assertThat(operation.plan().steps()).hasSize(4);
    }
    assertThat(api.requests()).allMatch(request -> request.startsWith("GET"));
  }

  @Test
  void aSetWithoutObstaclesDrainsItsWrites() {
    assertThat(run(Change.REQUIRE)).contains("WRITES_DRAINED", "Done");
  }

  @Test
  void aStuckRollOutIsNoWayAroundTheChecks() {
    set.command("mongod --replSet rs0 --keyFile=/key");
    set.stallAfterOnePod(() -> true);
    set.command("mongod --replSet rs0");
    secret("username", "ann");
    members.addHorizons();
    members.run(new MongoVersion(7, 0));

    isRefused(Change.OFF_FOR_CLIENTS, AuthReason.REACHED_FROM_OUTSIDE);
    isRefused(Change.OFF_FOR_CLIENTS, AuthReason.DOUBLES_NOT_ACCEPTED);
  }
}
