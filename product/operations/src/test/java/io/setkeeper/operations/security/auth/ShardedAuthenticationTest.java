package io.setkeeper.operations.security.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.RollOutReason;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.sharding.ClusterPlanReason;
import io.setkeeper.engine.ClusterReason;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.cluster.LockstepProcedure;
import io.setkeeper.manifests.pod.PodAuthentication;
import io.setkeeper.mongodb.ClientConnection;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.operations.security.auth.AuthRequest.Change;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A {@link LockstepProcedure} with an {@link AuthProcedure} for each part. */
class ShardedAuthenticationTest implements LockstepProcedure.Parts {
  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final List<FakeMembers> parts = new ArrayList<>();
  private final List<String> changes = new ArrayList<>();
  private final FakeMembers config = add("config", "mongod --replSet c --configsvr");
  private final FakeMembers shard = add("shard", "mongod --replSet s --shardsvr");
  private final FakeMembers routers = add("router", "mongos --configdb c/config-0");
  private List<StepReason> unmanaged = List.of();
  private Change change = Change.ON;

  ShardedAuthenticationTest() {
    routers.set.statefulSet.withArray("/spec/template/spec/containers").remove(1);
    routers.set.mongod().putObject("readinessProbe");
    fixture.objects().after("create secrets", _ -> changes.add("Secret"));
  }

  private FakeMembers add(String name, String command) {
    FakeMembers members = new FakeMembers(fixture, name, it -> changes.add(name + " " + it));
    members.set.statefulSet.withObject("/metadata/labels").put(Labels.CLUSTER, "db");
    members.set.command(command);
    parts.add(members);
    return members;
  }

  @Override
  public List<LockstepProcedure.Part> read() {
    return parts.stream().map(this::read).toList();
  }

  private LockstepProcedure.Part read(FakeMembers part) {
    ObservedSet set = part.read();
    AuthRequest request = new AuthRequest(change, Optional.empty(), false, false);
    return new LockstepProcedure.Part(
        set,
        new AuthProcedure(
            part,
            fixture.patches().of(set),
            new AuthSecret(fixture.kube(), "shop", "db-auth"),
            request,
            request.target(AuthMode.OFF)));
  }

  @Override
  public List<StepReason> unmanaged() {
    return unmanaged;
  }

  @Override
  public void close() {}

  private Operation operation(Change wanted) {
    change = wanted;
    return new Operation(() -> new LockstepProcedure(this));
  }

  /** Makes one step with a new operation, as after an interruption. */
  private StepResult step(Change wanted) {
    try (Operation operation = operation(wanted)) {
      StepResult first = operation.step();
      StepResult result = first instanceof StepResult.Begun ? operation.step() : first;
      List<AuthMode> modes =
          read().stream().map(it -> PodAuthentication.modeOf(config.template(it.set()))).toList();
      assertThat(Collections.min(modes).mixesWith(Collections.max(modes)))
          .as("%s", changes)
          .isTrue();
      return result;
    }
  }

  private StepResult run(Change wanted) {
    return Stream.generate(() -> step(wanted))
        .limit(20)
        .dropWhile(StepResult.Applied.class::isInstance)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void eachPhaseIsCompleteInAllPartsBeforeTheNext() {
    assertThat(run(Change.REQUIRE)).isInstanceOf(StepResult.Done.class);
    assertThat(changes)
        .containsExactly(
            "Secret",
            "config setkeeper@admin",
            "shard setkeeper@admin",
            "config TRANSITION",
            "shard TRANSITION",
            "router TRANSITION",
            "config REQUIRED",
            "shard REQUIRED",
            "router quiesce",
            "router REQUIRED");
  }

  @Test
  void thePlanHasTheSameOrderAndChangesNothing() {
    try (Operation operation = operation(Change.REQUIRE)) {
      Plan plan = operation.plan();
      assertThat(plan.steps())
          .map(it -> it.what().facts().get("part"))
          .containsExactly(
              "config", "config", "shard", "config", "shard", "router", "config", "shard",
              "router");
      assertThat(plan.notes())
          .containsExactly(
              AuthReason.ROLES_COUNT.with(),
              ClusterPlanReason.IN_PART.with(
                  "router", AuthReason.ROUTERS_RESTART.with(Duration.ofSeconds(5))));
    }
    assertThat(fixture.api().requests()).allMatch(it -> it.startsWith("GET"));
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 7, 9})
  void disablingAfterSomeStepsRestoresTheTemplates(int steps) {
    Supplier<List<JsonNode>> specs =
        () -> parts.stream().map(it -> it.set.statefulSet.path("spec").deepCopy()).toList();
    List<JsonNode> before = specs.get();
    for (int i = 0; i < steps; i++) {
      assertThat(step(Change.REQUIRE)).isInstanceOf(StepResult.Applied.class);
    }
    assertThat(run(Change.OFF)).isInstanceOf(StepResult.Done.class);
    assertThat(specs.get()).isEqualTo(before);
  }

  @Test
  void aRolloutInAnyPartDelaysAllOthers() {
    shard.set.stallAfterOnePod(() -> true);
    shard.set.command("mongod --replSet s --shardsvr --quiet");
    assertThat(run(Change.ON))
        .isEqualTo(
            new StepResult.Waiting(
                ClusterPlanReason.IN_PART.with("shard", RollOutReason.PODS_REPLACED.with(1, 3))));
    assertThat(changes).isEmpty();
  }

  @Test
  void anUnauthenticatedClientOfARouterStopsTheConfigServersToo() {
    routers.connections =
        Optional.of(
            List.of(new ClientConnection("10.0.0.7", "cron", "nodejs", Optional.empty(), true)));
    assertRefused(
        ClusterPlanReason.IN_PART.with(
            "router",
            AuthReason.WOULD_SHUT_OUT.with(
                AuthReason.ANONYMOUS_CLIENTS.with(List.of("10.0.0.7 (cron)")))));
  }

  @Test
  void aShardOutsideTheStatefulSetsIsRefused() {
    unmanaged = List.of(ClusterReason.SHARDS_ELSEWHERE.with(List.of("other")));
    assertRefused(unmanaged.getFirst());
  }

  @Test
  void onlyAShardWithDirectClientsNeedsAProtectedStepDown() {
    shard.prioritize(1);
    ObjectNode annotations = shard.set.annotations().put(Annotations.DIRECT_CLIENTS, "true");
    assertRefused(
        ClusterPlanReason.IN_PART.with(
            "shard",
            AuthReason.DOUBLES_NOT_ACCEPTED.with(
                AuthReason.DOUBLES.with(AuthReason.NO_SUCCESSOR.with()))));
    annotations.removeAll();
    assertThat(run(Change.REQUIRE)).isInstanceOf(StepResult.Done.class);
  }

  private void assertRefused(StepReason obstacle) {
    assertThat(run(Change.REQUIRE))
        .isEqualTo(StepResult.Blocked.before(List.of(obstacle), ClusterReason.CANT_BEGIN::with));
    assertThat(changes).isEmpty();
  }

  @Test
  void allRoutersAreDeletedInTheStepThatRequiresAuthentication() {
    List<String> deletions =
        IntStream.range(0, 3)
            .mapToObj(i -> "DELETE " + ProcedureFixture.PODS + "/router-" + i)
            .toList();
    run(Change.ON);
    assertThat(fixture.api().requests()).noneMatch(it -> it.startsWith("DELETE"));
    run(Change.REQUIRE);
    assertThat(fixture.api().requests())
        .map(it -> it.replaceFirst(" \\{.*", ""))
        .containsSequence(deletions);
  }

  @Test
  void aShardThatAppearsMeanwhileCatchesUpFirst() {
    run(Change.ON);
    try (Operation operation = operation(Change.REQUIRE)) {
      operation.step();
      config.connections = Optional.empty();
      assertThat(operation.step()).isInstanceOf(StepResult.Waiting.class);
      config.connections = Optional.of(List.of());
      add("late", "mongod --replSet l --shardsvr");
      IntStream.range(0, 3).forEach(_ -> operation.step());
    }
    assertThat(changes).endsWith("late setkeeper@admin", "late TRANSITION", "config REQUIRED");
  }

  @Test
  void aPrimaryThatOnceFailsToAnswerDoesNotGetTwoModesAhead() {
    IntStream.range(0, 5).forEach(_ -> step(Change.REQUIRE));
    shard.sidecarUser = Optional.of(Credentials.of("setkeeper", "password"));
    try (Operation operation = operation(Change.REQUIRE)) {
      operation.step();
      shard.unansweredRoleRequests = 1;

      operation.step();
    }

    assertThat(changes).endsWith("shard TRANSITION", "router TRANSITION");
  }

  @Test
  void aRevertedStatefulSetStopsTheOperation() {
    JsonNode original = config.set.statefulSet.path("spec").deepCopy();
    try (Operation operation = operation(Change.REQUIRE)) {
      IntStream.range(0, 5).forEach(_ -> operation.step());
      shard.connections = Optional.empty();
      assertThat(operation.step()).isInstanceOf(StepResult.Waiting.class);
      config.set.statefulSet.set("spec", original);
      assertThat(operation.step())
          .isEqualTo(new StepResult.Blocked(OperationReason.TAKEN_BACK.with(), true, List.of()));
    }
  }
}
