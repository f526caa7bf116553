package io.setkeeper.sandbox.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.sandbox.Yaml;
import io.setkeeper.sandbox.api.TestServer.Answer;
import io.setkeeper.sandbox.kinds.Kinds;
import io.setkeeper.sandbox.store.DeleteOptions;
import io.setkeeper.sandbox.store.Part;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** Evictions from a StatefulSet of three ready pods. */
class EvictionsTest {
  private static final int EVICTED = 201;
  private static final int REFUSED = 429;
  private static final List<String> PODS = List.of("mongo-0", "mongo-1", "mongo-2");
  private static final String ONE_AT_A_TIME = "maxUnavailable: 1, selector: {}";

  @TempDir private Path state = Path.of("");
  @AutoClose private TestServer server;

  @BeforeEach
  void start() throws Exception {
    server = new TestServer(state);
    ObjectNode wanted =
        Yaml.parse(
            """
            metadata: {name: mongo, namespace: default}
            spec:
              serviceName: mongo
              replicas: 3
              selector: {matchLabels: {role: mongo}}
              template:
                metadata: {labels: {role: mongo}}
                spec: {nodeName: here, containers: [{name: mongo, image: mongo}]}
            """);
    ObjectNode set = server.store().create(Kinds.STATEFUL_SET, wanted);
    for (String name : PODS) {
      ObjectNode pod = Json.with(set, "spec", "template").deepCopy();
      ObjectNode metadata = Json.with(pod, "metadata").put("name", name);
      Json.list(metadata.put("namespace", "default"), "ownerReferences")
          .add(Meta.reference(set, true));
      server.store().create(Kinds.POD, pod);
      status(name, "Running", "True");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          maxUnavailable: 1     | {matchLabels: {role: mongo}}                                       | 1
          maxUnavailable: 0     | {}                                                                 | 0
          maxUnavailable: "34%" | {}                                                                 | 2
          minAvailable: 2       | {}                                                                 | 1
          minAvailable: "34%"   | {}                                                                 | 1
          maxUnavailable: 0     | null                                                               | 3
          maxUnavailable: 0     | {matchLabels: {role: web}}                                         | 3
          maxUnavailable: 0     | {matchExpressions: [{key: role, operator: In, values: [mongo]}]}   | 0
          maxUnavailable: 0     | {matchExpressions: [{key: role, operator: NotIn, values: [mongo]}]}| 3
          maxUnavailable: 0     | {matchExpressions: [{key: role, operator: Exists}]}                | 0
          maxUnavailable: 0     | {matchExpressions: [{key: role, operator: DoesNotExist}]}          | 3
          """)
  void aDrainThatAsksForAllPodsAtOnceGetsAsManyAsTheBudgetAllows(
      String limit, String selector, int allowed) throws Exception {
    budget("mongo", limit + ", selector: " + selector);

    List<Integer> codes = new ArrayList<>();
    try (ExecutorService drain = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Callable<Answer>> all =
          PODS.stream().<Callable<Answer>>map(pod -> () -> evict(pod, "")).toList();
      for (Future<Answer> answer : drain.invokeAll(all)) {
        codes.add(answer.get().code());
      }
    }

    assertThat(codes).isSubsetOf(EVICTED, REFUSED).filteredOn(c -> c == EVICTED).hasSize(allowed);
    assertThat(PODS).filteredOn(this::terminates).hasSize(allowed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          maxUnavailable: "1"                                                     | spec.maxUnavailable
          maxUnavailable: -1                                                      | spec.maxUnavailable
          minAvailable: "150%"                                                    | spec.minAvailable
          minAvailable: 2, maxUnavailable: 1                                      | cannot be both set
          unhealthyPodEvictionPolicy: always                                      | EvictionPolicy
          selector: {matchExpressions: [{key: a, operator: in}]}                  | [0].operator
          selector: {matchExpressions: [{key: a, operator: In}]}                  | needs values
          selector: {matchExpressions: [{operator: Exists}]}                      | [0].key
          selector: {matchExpressions: [{key: a, operator: Exists, values: [b]}]} | takes no values
          """)
  void aMistypedBudgetIsRefused(String spec, String named) {
    assertThatThrownBy(() -> budget("mongo", spec)).hasMessageContaining(named);
  }

  @Test
  void anOldClientEvictsWithV1beta1AndAGetEvictsNothing() throws Exception {
    String path = "/api/v1/namespaces/default/pods/mongo-0/eviction";
    String old = Meta.create("policy/v1beta1", "Eviction", "default", "mongo-0").toString();

    assertThat(server.ask("GET", path, Map.of(), "").code()).isEqualTo(405);
    assertThat(terminates("mongo-0")).isFalse();
    assertThat(server.ask("POST", path, Map.of(), old).code()).isEqualTo(EVICTED);
    assertThat(terminates("mongo-0")).isTrue();
  }

  @Test
  void aMissingPodUsesUpTheBudget() throws Exception {
    budget("mongo", ONE_AT_A_TIME);
    server.store().delete(Kinds.POD, "default", "mongo-2", DeleteOptions.NOW);

    Answer answer = evict("mongo-0", "");

    assertThat(answer.code()).isEqualTo(REFUSED);
    assertThat(Json.text(answer.body(), "reason")).isEqualTo("TooManyRequests");
    assertThat(Json.text(answer.body(), "message")).contains("disruption budget");
  }

  @Test
  void aPodThatIsNotReadyMayGoAndKeepsTheOthers() throws Exception {
    budget("mongo", ONE_AT_A_TIME);
    status("mongo-2", "Running", "False");

    assertThat(evict("mongo-0", "").code()).isEqualTo(REFUSED);
    assertThat(evict("mongo-2", "").code()).isEqualTo(EVICTED);
  }

  @ParameterizedTest
  @CsvSource({
    "Running, IfHealthyBudget, 429",
    "Running, AlwaysAllow, 201",
    "Pending, IfHealthyBudget, 201",
    "Failed, IfHealthyBudget, 201"
  })
  void ofTwoPodsThatAreNotReadyOneMayGoIfItDoesNotRunOrThePolicySaysSo(
      String phase, String policy, int code) throws Exception {
    budget("mongo", ONE_AT_A_TIME + ", unhealthyPodEvictionPolicy: " + policy);
    status("mongo-1", "Running", "False");
    status("mongo-2", phase, "False");

    assertThat(evict("mongo-2", "").code()).isEqualTo(code);
    assertThat(evict("mongo-0", "").code()).isEqualTo(REFUSED);
  }

  @Test
  void aPodWithTwoBudgetsCannotBeEvicted() throws Exception {
    budget("one", ONE_AT_A_TIME);
    budget("two", ONE_AT_A_TIME);

    assertThat(evict("mongo-0", "").code()).isEqualTo(500);
    assertThat(terminates("mongo-0")).isFalse();
  }

  @Test
  void theOptionsOfTheDeletionApply() throws Exception {
    assertThat(evict("mongo-0", "dryRun: [All]").code()).isEqualTo(EVICTED);
    assertThat(evict("mongo-0", "preconditions: {uid: another}").code()).isEqualTo(409);
    assertThat(terminates("mongo-0")).isFalse();

    assertThat(evict("mongo-0", "gracePeriodSeconds: 7").code()).isEqualTo(EVICTED);
    ObjectNode pod = server.store().get(Kinds.POD, "default", "mongo-0");
    assertThat(Json.number(pod, 0, "metadata", "deletionGracePeriodSeconds")).isEqualTo(7);
  }

  private Answer evict(String pod, String options) throws Exception {
    ObjectNode eviction = Meta.create("policy/v1", "Eviction", "default", pod);
    eviction.set("deleteOptions", Yaml.parse("{" + options + "}"));
    String path = "/api/v1/namespaces/default/pods/" + pod + "/eviction";
    return server.ask("POST", path, Map.of(), eviction.toString());
  }

  private void budget(String name, String spec) {
    String budget = "{metadata: {name: %s, namespace: default}, spec: {%s}}".formatted(name, spec);
    server.store().create(Kinds.POD_DISRUPTION_BUDGET, Yaml.parse(budget));
  }

  private void status(String name, String phase, String ready) {
    ObjectNode status =
        Yaml.parse(
            "{phase: %s, conditions: [{type: Ready, status: '%s'}]}".formatted(phase, ready));
    server.store().change(Kinds.POD, "default", name, Part.STATUS, p -> p.set("status", status));
  }

  private boolean terminates(String pod) {
    return Json.terminating(server.store().get(Kinds.POD, "default", pod));
  }
}
