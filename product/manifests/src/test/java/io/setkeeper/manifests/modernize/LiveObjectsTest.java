package io.setkeeper.manifests.modernize;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Objects that were read from a cluster, with {@code kubectl get -o yaml} or {@code -o json}. */
class LiveObjectsTest {
  private static final String DUMP =
      """
      apiVersion: v1
      items:
      - apiVersion: v1
        kind: Service
        metadata:
          annotations:
            kubectl.kubernetes.io/last-applied-configuration: |
              {"apiVersion":"v1","kind":"Service","metadata":{"name":"db"},"spec":{"ports":[]}}
          creationTimestamp: "2026-01-02T03:04:05Z"
          name: db
          resourceVersion: "812"
          uid: 0b7c0b5e-8d1c-4a53-9a53-4a1f8a3f1c55
        spec:
          clusterIP: 10.96.12.7
          clusterIPs:
          - 10.96.12.7
          selector:
            app: db
        status:
          loadBalancer: {}
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata:
          creationTimestamp: "2026-01-02T03:04:05Z"
          generation: 3
          managedFields:
          - apiVersion: apps/v1
            manager: kubectl
          name: db
          resourceVersion: "901"
          uid: 5e0c0b5e-8d1c-4a53-9a53-4a1f8a3f1c55
        spec:
          serviceName: db
          selector:
            matchLabels:
              app: db
          template:
            metadata:
              creationTimestamp: null
              labels:
                app: db
            spec:
              containers:
              - command: [mongod, --replSet, rs0]
                image: mongo:7.0
                name: mongo
          volumeClaimTemplates:
          - apiVersion: v1
            kind: PersistentVolumeClaim
            metadata:
              creationTimestamp: null
              name: data
            spec:
              storageClassName: fast
            status:
              phase: Pending
        status:
          replicas: 3
      - apiVersion: v1
        kind: Pod
        metadata:
          name: db-0
          ownerReferences:
          - apiVersion: apps/v1
            controller: true
            kind: StatefulSet
            name: db
            uid: 5e0c0b5e-8d1c-4a53-9a53-4a1f8a3f1c55
      kind: List
      metadata:
        resourceVersion: ""
      """;

  private static JsonNode object(Result result, String kind) {
    return Manifest.objects(result).stream()
        .filter(tree -> tree.path("kind").asString().equals(kind))
        .findFirst()
        .orElseThrow();
  }

  private static String pretty(String yaml) {
    return io.setkeeper.manifests.text.ParsedFile.of("", yaml.replace("kind: List", "kind: Set"))
        .trees()
        .getFirst()
        .toPrettyString()
        .replace("\"kind\" : \"Set\"", "\"kind\" : \"List\"");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void whatOnlyTheServerWritesIsRemovedWithOneChangeForEachObject(boolean json) {
    Result result = Runs.of(json ? pretty(DUMP) : DUMP);

    assertThat(result.files().getFirst().text())
        .doesNotContain("uid", "resourceVersion: \"9", "creationTimestamp", "managedFields")
        .doesNotContain("10.96.12.7", "last-applied", "status", "generation")
        .doesNotContainPattern("name\"? ?: \"?(\\w+-)?db-0");
    assertThat(object(result, "Service").at("/metadata").toString()).isEqualTo("{\"name\":\"db\"}");
    assertThat(result.changes().stream().limit(3).map(c -> c.object() + ": " + c.what()))
        .containsExactly(
            "Service db: without resourceVersion, uid, creationTimestamp and 4 other fields",
            "StatefulSet db: without managedFields, resourceVersion, uid and 6 other fields",
            "Pod db-0: is removed");
  }

  @Test
  void theClaimTemplatesDoNotCountAsChangedByThat() {
    assertThat(Runs.notes(Runs.of(DUMP))).contains("kubectl apply changes it in place");
  }

  @Test
  void anAddressThatTheUserChoseStays() {
    String chosen = DUMP.replace("\"spec\":{", "\"spec\":{\"clusterIP\":\"10.96.12.7\",");
    String ofClients = chosen.replace("serviceName: db", "serviceName: db-members");
    assertThat(Runs.text(ofClients)).contains("clusterIP: 10.96.12.7");
  }

  @Test
  void aManifestThatWasNeverInAClusterKeepsItsFields() {
    ObjectNode set = new Manifest("apps/v1", List.of(), "", 90, false, true, false).tree();
    set.putObject("status").put("mine", true);
    assertThat(object(Runs.of(set.toString()), "StatefulSet").has("status")).isTrue();
  }
}
