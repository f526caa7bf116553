package io.setkeeper.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.stall.DiskFailovers;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Pvc;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.testkit.kubernetes.ApiResponse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests of what is known and reported when RBAC refuses a request. */
class PermissionsTest {
  private static final SetScope SCOPE =
      new SetScope("default", "mongo", Map.of(), "mongo", "cluster.local", 27017);

  /** A busy machine may be slow. */
  private static final ConditionFactory WAIT = await().atMost(Duration.ofMinutes(1));

  private static final String STATEFUL_SETS = "/apis/apps/v1/namespaces/default/statefulsets";
  private static final String PODS = "/api/v1/namespaces/default/pods";
  private static final PersistedState.Initiating BEGUN =
      new PersistedState.Initiating("1", "mongo-0", "uid-0", List.of());
  private static final String NOT_LISTED =
      "ServiceAccount mongo of namespace default may not list persistentvolumeclaims in namespace default: give it a Role with the rule {apiGroups: [\"\"], resources: [persistentvolumeclaims], verbs: [list]}";

  @AutoClose
  private final FakeApi api =
      FakeApi.withStore()
          .has(
              STATEFUL_SETS + "/mongo",
              """
              {"apiVersion": "apps/v1", "kind": "StatefulSet",
               "metadata": {"name": "mongo", "namespace": "default", "uid": "s"},
               "spec": {"replicas": 3, "serviceName": "db"}}
              """)
          .has(PODS + "/mongo-0", pod(0))
          .has(PODS + "/mongo-1", pod(1))
          .has(
              "/api/v1/nodes/node-0",
              """
              {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "node-0",
               "labels": {"topology.kubernetes.io/zone": "b"}}}
              """);

  @AutoClose private final KubernetesClient client = ReadingProgram.client(api);

  @Test
  void withAllPermissionsEverythingIsKnown() {
    ClusterView view = new ClusterReader(client, SCOPE).read();
    assertThat(view.statefulSet()).isInstanceOf(StatefulSetView.Known.class);
    assertThat(view.pods()).extracting(Pod::zone).containsOnly(Optional.of("b"));
    assertThat(view.pvcs()).isEmpty();
    assertThat(view.record()).isEqualTo(new PersistedState.None());
    assertThat(view.lease()).isEqualTo(new LeaseView.Free());
  }

  @Test
  void aCommandExpectsNoZoneThatOnlyItsUserMayRead() {
    ClusterView view = ClusterReader.withoutNodes(client, SCOPE).read();
    assertThat(view.pods()).extracting(Pod::zone).containsOnly(Optional.empty());
    assertThat(api.permissions()).doesNotContain("get nodes");
  }

  @Test
  void aNodeIsReadOnce() {
    ClusterReader cluster = new ClusterReader(client, SCOPE);
    cluster.read();
    cluster.read();
    assertThat(api.permissions()).filteredOn("get nodes"::equals).hasSize(1);
  }

  @Test
  void aZoneThatAFreshReadFindsIsCachedThoughNoPodHasChanged() {
    api.once("get nodes", ApiResponse.failure(503, "ServiceUnavailable", "try again"));
    try (InformerCache cluster = new InformerCache(client, SCOPE, () -> {})) {
      await().atMost(Duration.ofMinutes(1)).until(() -> !cluster.cached().pods().isEmpty());
      assertThat(cluster.cached().pods()).extracting(Pod::zone).containsOnly(Optional.empty());
      cluster.fresh();
      assertThat(cluster.cached().pods()).extracting(Pod::zone).containsOnly(Optional.of("b"));
    }
  }

  @Test
  void withoutTheRightToReadNodesOnlyTheZonesAreMissing() {
    api.forbidding("get nodes");
    ClusterReader cluster = new ClusterReader(client, SCOPE);
    assertThat(cluster.read().pods()).extracting(Pod::zone).containsOnly(Optional.empty());
    cluster.read();
    assertThat(api.permissions()).filteredOn("get nodes"::equals).hasSize(1);
  }

  @Test
  void withoutThePermissionToListPvcsOnlyThePvcsAreMissing() {
    api.forbidding("list persistentvolumeclaims");
    ClusterView view = new ClusterReader(client, SCOPE).read();
    assertThat(view.pvcs()).containsExactly(Pvc.unlisted(NOT_LISTED));
    assertThat(view.statefulSet()).isInstanceOf(StatefulSetView.Known.class);
    assertThat(view.pods()).hasSize(2);
  }

  @Test
  void withoutTheRightToReadTheLeaseOnlyTheLeaseIsUnknown() {
    api.forbidding("get leases");
    ClusterView view = new ClusterReader(client, SCOPE).read();
    assertThat(view.lease())
        .isInstanceOfSatisfying(
            LeaseView.Unknown.class,
            unknown ->
                assertThat(unknown.why())
                    .contains("may not get leases.coordination.k8s.io mongo-setkeeper")
                    .contains("{apiGroups: [\"coordination.k8s.io\"], resources: [leases]"));
    assertThat(view.statefulSet()).isInstanceOf(StatefulSetView.Known.class);
  }

  @Test
  void withoutTheRightToListPodsNothingIsKnown() {
    api.forbidding("list pods");
    assertThat(new ClusterReader(client, SCOPE).read().statefulSet())
        .isInstanceOfSatisfying(
            StatefulSetView.Unknown.class,
            unknown ->
                assertThat(unknown.why()).contains("may not list pods in namespace default"));
  }

  @Test
  void theCachedViewReportsThatPodsCantBeWatched() {
    api.forbidding("list pods");
    try (InformerCache cluster = new InformerCache(client, SCOPE, () -> {})) {
      WAIT.until(() ->
          cluster.cached().statefulSet() instanceof StatefulSetView.Unknown(String why)
              && why.contains("may not list and watch pods in namespace default")
              && why.contains("verbs: [list, watch]"));
    }
  }

  @Test
  void withoutTheRightToWatchTheRecordOnlyTheRecordIsUnknown() {
    api.forbidding("list configmaps");
    try (InformerCache cluster = new InformerCache(client, SCOPE, () -> {})) {
      WAIT.until(() -> cluster.cached().statefulSet() instanceof StatefulSetView.Known);
      WAIT.until(() ->
          cluster.cached().record() instanceof PersistedState.Unknown(String why)
              && why.contains("may not list and watch configmaps"));
      assertThat(cluster.cached().pods()).hasSize(2);
    }
  }

  @Test
  void theCachedViewReportsThatTheStatefulSetCantBeListed() {
    api.forbidding("list statefulsets");
    try (InformerCache cluster = new InformerCache(client, SCOPE, () -> {})) {
      WAIT.until(() ->
          cluster.cached().statefulSet() instanceof StatefulSetView.Unknown(String why)
              && why.contains("may not list and watch statefulsets.apps"));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"STATEFUL_SET", "POD", "CONFIG_MAP"})
  void anInformerReportsThatItMayListButNotWatch(Kind kind) {
    api.forbidding("watch " + kind.plural());
    NamespacedApi namespace = new NamespacedApi(client, "default");
    var objects =
        kind == Kind.POD ? namespace.informer(SCOPE.pods()) : namespace.informer(kind, "mongo");
    try (Informer watch = new Informer(kind, namespace, objects, System::nanoTime, () -> {})) {
      watch.start();
      WAIT.until(() ->
          watch
              .trouble()
              .filter(why -> why.contains("may not list and watch " + kind.resource()))
              .isPresent());
    }
  }

  @Test
  void withoutTheRightToReadTheRecordOnlyTheRecordIsUnknown() {
    api.forbidding("get configmaps");
    ClusterView view = new ClusterReader(client, SCOPE).read();
    assertThat(view.record())
        .isInstanceOfSatisfying(
            PersistedState.Unknown.class,
            unknown ->
                assertThat(unknown.why()).contains("may not get configmaps mongo-setkeeper"));
    assertThat(view.statefulSet()).isInstanceOf(StatefulSetView.Known.class);
  }

  @Test
  void withoutTheRightToCreateTheRecordTheRefusalNamesIt() {
    api.forbidding("create configmaps");
    assertThat(written(writes -> writes.record(new PersistedState.None(), BEGUN)))
        .contains("may not create configmaps mongo-setkeeper", "verbs: [create]");
    assertThat(api.objects().list("/api/v1/namespaces/default/configmaps")).isEmpty();
  }

  @Test
  void withoutTheRightToUpdateTheRecordTheRefusalNamesIt() {
    api.forbidding("update configmaps");
    assertThat(written(writes -> writes.record(BEGUN, new PersistedState.Initiated("1", "id", 0))))
        .contains("may not update configmaps mongo-setkeeper", "verbs: [update]");
  }

  @Test
  void withoutTheRightToUpdateTheRecordNoSetIsInitiated() {
    api.forbidding("update configmaps");
    assertThat(written(writes -> writes.initiate(BEGUN, Outcome.Done::new)))
        .contains(
            "the state ConfigMap can't be written", "may not update configmaps mongo-setkeeper");
  }

  @Test
  void withoutTheRightToCreateTheLeaseTheRefusalNamesIt() {
    api.forbidding("create leases");
    assertThat(written(StateWriter::takeLease))
        .contains("may not create leases.coordination.k8s.io", "verbs: [create]");
  }

  @Test
  void withoutTheRightToUpdateTheLeaseTheRefusalNamesIt() {
    api.has(
            "/apis/coordination.k8s.io/v1/namespaces/default/leases/mongo-setkeeper",
            """
            {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
             "metadata": {"name": "mongo-setkeeper", "namespace": "default",
               "resourceVersion": "1"}, "spec": {}}
            """)
        .forbidding("update leases");
    assertThat(written(StateWriter::takeLease))
        .contains("may not update leases.coordination.k8s.io mongo-setkeeper", "verbs: [update]");
  }

  /** The reason of a refused write. */
  private String written(Function<StateWriter, Outcome> write) {
    try (InformerCache cluster = new InformerCache(client, SCOPE, () -> {})) {
      Outcome outcome =
          write.apply(new StateWriter(client, SCOPE, cluster, "mongo-0", InstantSource.system()));
      assertThat(outcome).isInstanceOf(Outcome.Refused.class);
      return ((Outcome.Refused) outcome).why();
    }
  }

  @Test
  void withTheRightToPatchThePodItsDiskGrowthIsWrittenAndRemoved() throws ApiException {
    OwnPod pod = new OwnPod(client, "default", "mongo-0");
    for (OptionalLong growth : List.of(OptionalLong.of(5_000_000_000L), OptionalLong.empty())) {
      assertThat(pod.publishDiskGrowth(growth)).isEqualTo(new Outcome.Done());
      assertThat(new NamespacedApi(client, "default").get(Kind.POD, "mongo-0").map(DiskGrowth::of))
          .hasValue(growth);
    }
  }

  @Test
  void withTheRightToPatchThePodTheFailoversAreWrittenAndRemoved() throws ApiException {
    OwnPod pod = new OwnPod(client, "default", "mongo-0");
    DiskFailovers two = DiskFailovers.parse("2026-12-01T11:50:00Z,2026-12-01T11:40:00Z");
    assertThat(two.times()).hasSize(2);
    for (DiskFailovers known : List.of(two, DiskFailovers.NONE)) {
      assertThat(pod.publish(new OwnPod.Status("primary", "", "", "", "", Optional.empty(), known)))
          .isEqualTo(new Outcome.Done());
      assertThat(new NamespacedApi(client, "default").get(Kind.POD, "mongo-0"))
          .map(PodObject::new)
          .map(OwnPod::diskFailovers)
          .hasValue(known);
    }
  }

  @Test
  void withoutTheRightToPatchThePodTheRefusalNamesIt() {
    api.forbidding("patch pods");
    assertThat(
            new OwnPod(client, "default", "mongo-0")
                .publish(
                    new OwnPod.Status(
                        "primary",
                        "rest",
                        "whole",
                        "Nothing to do",
                        "",
                        Optional.empty(),
                        DiskFailovers.NONE)))
        .isInstanceOfSatisfying(
            Outcome.Refused.class,
            refused -> assertThat(refused.why()).contains("may not patch pods mongo-0"));
  }

  @Test
  void withoutTheRightToReadTheStatefulSetTheErrorNamesIt() {
    api.forbidding("get statefulsets");
    assertThatThrownBy(() -> SetScopes.of(client, "default", "mongo"))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("may not get statefulsets.apps mongo in namespace default");
  }

  private static String pod(int ordinal) {
    return """
    {"apiVersion": "v1", "kind": "Pod",
     "metadata": {"name": "mongo-%1$d", "namespace": "default", "uid": "uid-%1$d",
       "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "mongo",
         "uid": "s", "controller": true}]},
     "spec": {"nodeName": "node-0"}}
    """
        .formatted(ordinal);
  }
}
