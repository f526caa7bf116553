package io.setkeeper.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Pvc;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.StatefulSetObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class StateMapperTest {
  private static final SetScope SCOPE =
      new SetScope("default", "mongo", Map.of(), "mongo", "cluster.local", 27017);

  @Test
  void aPodIsInItsNodesZone() {
    ObjectNode pod = Yaml.pod(1);
    pod.putObject("spec").put("nodeName", "node-7");
    assertThat(StateMapper.pods(List.of(pod), SCOPE, node -> Optional.of("zone of " + node)))
        .extracting(Pod::zone)
        .containsExactly(Optional.of("zone of node-7"));
  }

  @Test
  void aPodThatIsLabelledWithItsZoneNeedsNoNode() {
    ObjectNode pod = Yaml.pod(1);
    Json.with(pod, "metadata", "labels").put("topology.kubernetes.io/zone", "b");
    assertThat(StateMapper.pods(List.of(pod), SCOPE, StateMapperTest::nowhere))
        .extracting(Pod::zone)
        .containsExactly(Optional.of("b"));
  }

  @Test
  void aPodHasItsHostnameItsAddressAndTheStateOfItsMongod() {
    assertThat(StateMapper.pods(List.of(Yaml.pod(1)), SCOPE, StateMapperTest::nowhere))
        .containsExactly(
            new Pod(
                "mongo-1",
                1,
                "uid-1",
                new HostPort("mongo-1.mongo.default.svc.cluster.local", 27017),
                Optional.of("10.0.0.1"),
                true,
                Optional.empty(),
                Optional.empty()));
  }

  @Test
  void aPodHasTheStateOfItsSeedContainer() {
    List<ObjectNode> pods = List.of(Yaml.pod(0), Yaml.pod(1));
    List<ObjectNode> states =
        pods.stream()
            .map(pod ->
                Json.with(pod, "status")
                    .putArray("initContainerStatuses")
                    .addObject()
                    .put("name", "seed")
                    .putObject("state"))
            .toList();
    states.getFirst().putObject("running");
    states.getLast().putObject("terminated").put("message", "done");

    assertThat(StateMapper.pods(pods, SCOPE, StateMapperTest::nowhere))
        .extracting(Pod::seed)
        .containsExactly(new Pod.Seed(true, ""), new Pod.Seed(false, "done"));
  }

  @Test
  void podsAreSortedByOrdinalNotByName() {
    List<Pod> pods =
        StateMapper.pods(
            List.of(Yaml.pod(10), Yaml.pod(9), Yaml.pod(0)), SCOPE, StateMapperTest::nowhere);
    assertThat(pods).extracting(Pod::ordinal).containsExactly(0, 9, 10);
  }

  @Test
  void aPodOfAnotherOwnerDoesNotBelongToTheSet() {
    ObjectNode stray = Yaml.pod(1);
    Meta.owners(stray).getFirst().put("name", "other");
    assertThat(StateMapper.pods(List.of(stray), SCOPE, StateMapperTest::nowhere)).isEmpty();
  }

  @Test
  void aPodWhoseStatefulSetWasDeletedWithoutItStillBelongsToTheSet() {
    ObjectNode orphan = Yaml.pod(1);
    Json.with(orphan, "metadata").remove("ownerReferences");
    assertThat(StateMapper.pods(List.of(orphan), SCOPE, StateMapperTest::nowhere)).isEmpty();

    Json.with(orphan, "metadata", "labels").put("statefulset.kubernetes.io/pod-name", "mongo-1");
    assertThat(StateMapper.pods(List.of(orphan), SCOPE, StateMapperTest::nowhere))
        .extracting(Pod::name)
        .containsExactly("mongo-1");
  }

  @ParameterizedTest
  @CsvSource({"orphan, false", "foregroundDeletion, true"})
  void aStatefulSetThatIsDeletedWithoutItsPodsDoesNotEndThem(String finalizer, boolean deleting) {
    ObjectNode set =
        Yaml.object("{kind: StatefulSet, metadata: {name: mongo, namespace: shop}, spec: {}}");
    Json.with(set, "metadata").put("deletionTimestamp", "2026-11-23T07:00:00Z");
    Json.with(set, "metadata").putArray("finalizers").add(finalizer);
    assertThat(StateMapper.statefulSet(set, true))
        .isInstanceOfSatisfying(
            StatefulSetView.Known.class, it -> assertThat(it.deleting()).isEqualTo(deleting));
  }

  @Test
  void aDeletedPodIsTerminating() {
    ObjectNode pod = Yaml.pod(1);
    Json.with(pod, "metadata").put("deletionTimestamp", "2026-11-23T07:00:00Z");
    assertThat(StateMapper.pods(List.of(pod), SCOPE, StateMapperTest::nowhere))
        .allMatch(Pod::terminating);
  }

  @Test
  void theDefaultIsOneReplica() {
    StatefulSetView.Known set =
        (StatefulSetView.Known)
            StateMapper.statefulSet(
                Yaml.object("{kind: StatefulSet, metadata: {name: mongo}, spec: {}}"), true);
    assertThat(set.replicas()).isEqualTo(1);
    assertThat(set.firstOrdinal()).isZero();
  }

  @Test
  void aStatefulSetHasItsFirstOrdinalAndItsAnnotations() {
    assertThat(
            StateMapper.statefulSet(
                Yaml.object(
                    """
                    kind: StatefulSet
                    metadata:
                      {name: mongo, namespace: shop, annotations: {setkeeper.io/paused: "true"}}
                    spec: {replicas: 5, ordinals: {start: 3}}
                    """),
                false))
        .isEqualTo(
            new StatefulSetView.Known(
                "shop",
                "mongo",
                5,
                3,
                false,
                false,
                AnnotationReader.read(Map.of("setkeeper.io/paused", "true"))));
  }

  @Test
  void pvcsAreFoundByTheirTemplateEvenWithoutAPod() {
    ObjectNode set =
        Yaml.object(
            """
            kind: StatefulSet
            metadata: {name: mongo}
            spec: {volumeClaimTemplates: [{metadata: {name: data}}]}
            """);
    List<ObjectNode> pvcs =
        List.of(pvc("data-mongo-4"), pvc("data-mongo-x"), pvc("logs-mongo-0"), pvc("other"));
    assertThat(StateMapper.pvcs(pvcs, new StatefulSetObject(set)))
        .containsExactly(new Pvc("data-mongo-4", 4, "uid-data-mongo-4"));
  }

  private static Optional<String> nowhere(String node) {
    return Optional.empty();
  }

  private static ObjectNode pvc(String name) {
    return Yaml.object(
        "{kind: PersistentVolumeClaim, metadata: {name: %1$s, uid: uid-%1$s}}".formatted(name));
  }

  @ParameterizedTest
  @CsvSource({
    "resize.setkeeper.io/former-member-2, 1a2b, resize",
    "setkeeper.io/paused, 1a2b-and-former, rotate key-file",
    "setkeeper.io/paused, 1a2b, ''"
  })
  void theMarksOfAPlanSayThatItHasNotEnded(String annotation, String keyFile, String command) {
    ObjectNode set = Yaml.pod(1);
    Json.with(set, "metadata", "annotations").put(annotation, "false");
    Json.with(set, "spec", "template", "metadata", "annotations")
        .put("rotate.setkeeper.io/key-file", keyFile);

    assertThat(StateMapper.statefulSet(set, true))
        .isInstanceOfSatisfying(
            StatefulSetView.Known.class,
            known -> assertThat(String.join(",", known.unfinished())).isEqualTo(command));
  }
}
