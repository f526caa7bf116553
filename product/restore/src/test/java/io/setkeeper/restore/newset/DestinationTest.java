package io.setkeeper.restore.newset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.restore.Requests;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.RestorePoint;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreTarget;
import io.setkeeper.restore.state.Invocation;
import io.setkeeper.testkit.FakeApi;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/**
 * A restore into a {@link PreparedNamespace}, with a fake API server. {@link RestoreTest} has the
 * new namespace.
 */
class DestinationTest {
  private static final String CORE = "/api/v1/namespaces/mine";
  private static final String SETS = "/apis/apps/v1/namespaces/mine/statefulsets";
  private static final String POLICIES =
      "/apis/networking.k8s.io/v1/namespaces/mine/networkpolicies";

  private final ObjectNode statefulSet =
      Json.parse(
          """
          {"metadata": {"name": "mongo", "namespace": "mine"},
           "spec": {"selector": {"matchLabels": {"role": "mongo"}},
             "serviceName": "mongo", "volumeClaimTemplates": [{"metadata": {"name": "data"}}],
             "template": {"metadata": {"labels": {"role": "mongo"}}, "spec": {"containers": [
               {"name": "mongo", "image": "mongo", "command": ["mongod", "--replSet", "rs0"]}]}}}}\
          """);
  private final RestoreManifests restored =
      new RestoreManifests(
          "mine", statefulSet, List.of(copy(Kind.SECRET, "key"), copy(Kind.NETWORK_POLICY, "all")));
  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final FakeApi api = fixture.api();
  private final Kube kube = fixture.kube();
  private final Destination destination = new Destination(Optional.of(kube), into("mine"));

  DestinationTest() {
    api.with("GET " + CORE, object("mine", "theirs"))
        .with("GET " + CORE + "/secrets/key", object("key", "theirs"));
    assertThat(open(destination, restored))
        .isEqualTo(new StepResult.Applied(RestoreReason.NAMESPACE_KEPT.with("mine")));
  }

  private static Manifest copy(Kind kind, String name) {
    return Original.manifest(kind, Meta.create(kind.apiVersion(), kind.kind(), "mine", name));
  }

  private static String object(String name, String uid) {
    return "{\"metadata\": {\"name\": \"%s\", \"uid\": \"%s\"}}".formatted(name, uid);
  }

  private void has(String collection, String... names) {
    String items = Stream.of(names).map(it -> object(it, it)).collect(Collectors.joining(","));
    var _ = api.with("GET " + CORE + "/" + collection, "{\"items\": [%s]}".formatted(items));
  }

  private List<String> paths(String method) {
    return api.requests().stream()
        .filter(it -> it.startsWith(method) && !it.contains("setkeeper-restore-"))
        .map(it -> it.split(" ", -1)[1])
        .toList();
  }

  private List<RestoredPart> parts(RestoreManifests objects) {
    return List.of(
        new RestoredPart(
            new Original(set(), statefulSet, List.of()), objects, into(objects.namespace())));
  }

  private StepResult open(Destination target, RestoreManifests objects) {
    return target.open(
        objects,
        StartedRestore.describe(
            parts(objects), List.of(), new RestorePoint(Instant.EPOCH), Invocation.NONE));
  }

  private static void abort(Destination target) {
    AbortProcedure abort = new AbortProcedure(target.restore().orElseThrow(), true);
    assertThat(abort.step(abort.read())).isInstanceOf(StepResult.Done.class);
  }

  @Test
  void anAbortDeletesNeitherAKeptObjectNorAnOlderPvc() {
    var _ = destination.create(parts(restored));
    has("persistentvolumeclaims", "data-mongo-0");

    abort(destination);

    assertThat(paths("DELETE")).containsExactly(SETS + "/mongo", POLICIES + "/all");
  }

  private void assertIsRefused(StepReason why) {
    assertThatThrownBy(() -> destination.create(parts(restored)))
        .isInstanceOfSatisfying(
            BlockedException.class, e -> assertThat(e.blocked().why()).isEqualTo(why));
    abort(destination);
    assertThat(api.requests())
        .allMatch(it -> it.startsWith("GET") || it.contains("setkeeper-restore-"));
  }

  @Test
  void whatIsThereIsKeptAndAPolicyCoversOnlyTheRestoredPods() {
    assertThat(destination.create(parts(restored))).hasSize(3).contains("secret/key kept");

    assertThat(paths("POST")).containsExactly(POLICIES, SETS);
    assertThat(api.requests())
        .anyMatch(it -> it.contains("\"podSelector\":{\"matchLabels\":{\"role\":\"mongo\"}}"));
  }

  @Test
  void aRefusedCronJobIsReportedAndDoesNotStopTheRestore() {
    Manifest cronJob = copy(Kind.CRON_JOB, "mongo-maintain");
    Json.with(cronJob.object(), "metadata", "labels").put(Labels.MAINTENANCE_OF, "mongo");
    var _ = api.forbidding("POST /apis/batch/v1/namespaces/mine/cronjobs", "forbidden");

    assertThat(
            destination.create(parts(new RestoreManifests("mine", statefulSet, List.of(cronJob)))))
        .contains("statefulset.apps/mongo created")
        .anyMatch(it -> it.contains("mongo-maintain was refused"));
    assertThat(paths("POST"))
        .as("a resumed restore creates nothing after the StatefulSet")
        .endsWith(SETS);
  }

  @Test
  void whatASetHasLeftIsRefusedAndStays() {
    has("persistentvolumeclaims", "data-mongo-0", "data-mongo-other-0");
    var _ = api.with("GET " + CORE + "/configmaps/mongo-setkeeper", object("mongo-setkeeper", "x"));

    assertIsRefused(
        RestoreReason.NAMES_TAKEN.with(
            "mongo",
            "mine",
            List.of("persistentvolumeclaim/data-mongo-0", "configmap/mongo-setkeeper")));
  }

  @Test
  void aServiceThatGivesNoHostNamesIsRefused() {
    var _ =
        api.with(
            "GET " + CORE + "/services/mongo",
            "{\"spec\": {\"clusterIP\": \"10.0.0.7\", \"selector\": {\"role\": \"mongo\"}}}");

    assertIsRefused(RestoreReason.OTHER_SERVICE.with("mine", "mongo"));
  }

  @Test
  void nothingIsCreatedAfterAStop() {
    destination.stop();

    assertIsRefused(RestoreReason.STOPPED.with());
  }

  @Test
  void aNamespaceThatTheUserHasNamedStaysEvenIfTheRestoreHasCreatedIt() {
    RestoreManifests inShop = new RestoreManifests("shop", statefulSet, List.of());
    Destination shop = new Destination(Optional.of(kube), into("shop"));

    assertThat(open(shop, inShop))
        .isEqualTo(new StepResult.Applied(RestoreReason.NAMESPACE_CREATED.with("shop")));

    abort(shop);

    assertThat(paths("DELETE")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'selector': {'matchLabels': {'role': 'mongo'}}}",
        "{'selector': {'matchExpressions': [{'key': 'role', 'operator': 'In', 'values': ['mongo']}]}}",
        "{'selector': {'matchLabels': {'env': 'test'}}, 'template': {'metadata': {'labels': {'role': 'mongo', 'env': 'test'}}}}"
      })
  void aStatefulSetWhosePodsCouldBeTakenForTheRestoredOnesIsRefused(String spec) {
    hasStatefulSet(spec);

    assertIsRefused(RestoreReason.SHARED_LABELS.with("mine", "statefulset.apps/staging"));
  }

  @Test
  void aStatefulSetWithOtherLabelsIsNoObstacle() {
    hasStatefulSet(
        """
        {'selector': {'matchLabels': {'role': 'mongo'}, 'matchExpressions': [{'key': 'env', 'operator': 'Exists'}]},
         'template': {'metadata': {'labels': {'role': 'cache'}}}}\
        """);

    assertThat(destination.create(parts(restored))).hasSize(3);
  }

  @Test
  void aServiceOfAnotherNamespaceIsRefusedOnlyIfItServesOtherPods() {
    String staging = "GET /api/v1/namespaces/staging";
    PreparedNamespace namespace =
        new PreparedNamespace(kube, "staging", MongoSet.of(statefulSet).orElseThrow());
    var _ =
        api.with(
            staging + "/services", items("'name': 'db'}, 'spec': {'selector': {'role': 'mongo'}"));
    namespace.check(statefulSet);
    var _ = api.with(staging + "/pods", items("'name': 'db-x7', 'labels': {'role': 'mongo'}"));

    assertThatThrownBy(() -> namespace.check(statefulSet))
        .isInstanceOfSatisfying(
            BlockedException.class,
            e ->
                assertThat(e.blocked().why())
                    .isEqualTo(RestoreReason.SHARED_LABELS.with("staging", "service/db")));
  }

  private static String items(String metadata) {
    return ("{'items': [{'metadata': {" + metadata + "}}]}").replace('\'', '"');
  }

  private void hasStatefulSet(String spec) {
    var _ =
        api.with(
            "GET " + SETS,
            "{'items': [{'metadata': {'name': 'staging'}, 'spec': %s}]}"
                .formatted(spec)
                .replace('\'', '"'));
  }

  private static RestoreRequest into(String namespace) {
    return Requests.of(
        new RestoreTarget.Latest(),
        false,
        Optional.empty(),
        Optional.of(namespace),
        Optional.empty(),
        Optional.empty());
  }

  private MongoSet set() {
    return MongoSet.of(statefulSet).orElseThrow();
  }
}
