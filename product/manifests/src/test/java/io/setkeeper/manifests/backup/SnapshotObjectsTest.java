package io.setkeeper.manifests.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class SnapshotObjectsTest {
  private static final String MEMBER =
      """
      {"metadata": {"name": "mongo-2", "uid": "u2", "labels": {"role": "mongo"}},
       "spec": {"nodeName": "n1", "hostname": "mongo-2", "subdomain": "mongo", "priority": 9,
        "serviceAccountName": "keeper", "securityContext": {"fsGroup": 999},
        "tolerations": [{"key": "databases"}],
        "affinity": {"podAntiAffinity": {}, "nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {}}},
        "initContainers": [
          {"name": "owner", "volumeMounts": [{"name": "data"}, {"name": "program"}]},
          {"name": "other", "volumeMounts": [{"name": "token", "mountPath": "/var/run/secrets/kubernetes.io/serviceaccount"}]},
          {"name": "install", "volumeMounts": [{"name": "program"}]},
          {"name": "setkeeper", "restartPolicy": "Always", "volumeMounts": [{"name": "program"}]}],
        "containers": [
          {"name": "mongo", "volumeMounts": [{"name": "logs"}]},
          {"name": "backup", "image": "mongo:8.0", "workingDir": "/work",
           "resources": {"limits": {"memory": "2Gi", "ephemeral-storage": "200Gi"}},
           "env": [{"name": "SETKEEPER_BACKUP_OF", "value": "shop/mongo"},
                   {"name": "SETKEEPER_BACKUP_DATA", "value": "/data/mongo"},
                   {"name": "SETKEEPER_BACKUP_DISK_LIMIT", "valueFrom": {"resourceFieldRef": {"containerName": "mongo"}}}],
           "volumeMounts": [
             {"name": "data", "mountPath": "/data", "readOnly": true},
             {"name": "identity", "mountPath": "/data/mon", "readOnly": true},
             {"name": "program", "mountPath": "/opt/setkeeper"},
             {"name": "work", "mountPath": "/work"},
             {"name": "token", "mountPath": "/var/run/secrets/kubernetes.io/serviceaccount"}]}],
        "volumes": [
          {"name": "data", "persistentVolumeClaim": {"claimName": "data-mongo-2"}},
          {"name": "logs", "persistentVolumeClaim": {"claimName": "logs-mongo-2"}},
          {"name": "identity", "projected": {}}, {"name": "program", "emptyDir": {}},
          {"name": "work", "ephemeral": {}}, {"name": "token", "projected": {}}]}}\
      """;
  private static final ObjectNode SOURCE =
      Json.parse(
          """
          {"metadata": {"annotations": {"volume.beta.kubernetes.io/storage-class": "fast"}},
           "spec": {"accessModes": ["ReadWriteOnce"], "volumeName": "pv-1"},
           "status": {"capacity": {"storage": "100Gi"}}}\
          """);

  private final SnapshotObjects objects = new SnapshotObjects(Json.parse(MEMBER), "first");
  private final ObjectNode pod = objects.pod(List.of("snapshot", "x"));
  private final JsonNode container = pod.at("/spec/containers/0");

  @Test
  void nothingTakesThePodForAMember() {
    assertThat(Json.name(pod)).isEqualTo("mongo-snapshot");
    assertThat(Fields.strings(pod, "metadata", "labels")).containsOnlyKeys(Labels.SNAPSHOT_OF);
    assertThat(pod.path("spec").propertyNames())
        .doesNotContain("hostname", "subdomain", "nodeName", "priority");
  }

  @Test
  void thePodHasTheMembersAccountAndNodesButNoToken() {
    assertThat(pod.path("spec").propertyNames())
        .contains("serviceAccountName", "securityContext", "tolerations");
    assertThat(pod.at("/spec/affinity").toString())
        .contains("requiredDuring", "n1")
        .doesNotContain("podAntiAffinity");
    assertThat(pod.at("/spec/automountServiceAccountToken").asBoolean(true)).isFalse();
    assertThat(container.toString()).doesNotContain("token");
  }

  @Test
  void thePodWritesToTheSnapshotsVolumeAndHasNoneOfTheMember() {
    assertThat(pod.at("/spec/volumes").toString().replace("\"", ""))
        .isEqualTo(
            "[{name:data,persistentVolumeClaim:{claimName:mongo-snapshot}},"
                + "{name:identity,projected:{}},{name:program,emptyDir:{}},{name:work,emptyDir:{}}]");
    assertThat(container.at("/volumeMounts/0").has("readOnly")).isFalse();
    assertThat(container.at("/volumeMounts/1").has("readOnly")).isTrue();
  }

  @Test
  void thePodRunsOnlyTheBackupContainerAndWhatPreparesIt() {
    assertThat(pod.at("/spec/initContainers").values())
        .extracting(it -> Json.text(it, "name"))
        .containsExactly("install");
    assertThat(pod.at("/spec/containers")).hasSize(1);
    assertThat(Fields.texts(container, "args")).containsExactly("snapshot", "x");
    assertThat(container.toString()).contains("2Gi").doesNotContain("200Gi", "DISK_LIMIT");
  }

  @Test
  void thePvcHasTheMembersClassAndIsLargerOnlyIfTheRestoreTestNeedsIt() {
    ObjectNode pvc = objects.pvc(SOURCE, Json.object(), 1);

    assertThat(pvc.at("/spec/storageClassName").asString()).isEqualTo("fast");
    assertThat(pvc.path("spec").has("volumeName")).isFalse();
    assertThat(pvc.findValuesAsString("storage")).containsExactly("100Gi");
    assertThat(objects.pvc(SOURCE, Json.object(), 150L << 30).findValuesAsString("storage"))
        .containsExactly("150Gi");
  }

  @Test
  void theSnapshotIsOfThePvcWithTheData() {
    assertThat(objects.snapshot("c").at("/spec/source/persistentVolumeClaimName").asString())
        .isEqualTo("data-mongo-2");
  }

  @Test
  void thePodHasTheMarksOfACloudIdentityAndNoOthers() {
    ObjectNode member = Json.parse(MEMBER);
    Json.with(member, "metadata", "labels")
        .put("azure.workload.identity/use", "true")
        .put("statefulset.kubernetes.io/pod-name", "mongo-2");
    Json.with(member, "metadata", "annotations")
        .put("iam.amazonaws.com/role", "backups")
        .put("azure.workload.identity/inject-proxy-sidecar", "true")
        .put("setkeeper.io/backup", "{}");

    ObjectNode marked = new SnapshotObjects(member, "first").pod(List.of());

    assertThat(Fields.strings(marked, "metadata", "labels"))
        .containsOnlyKeys(Labels.SNAPSHOT_OF, "azure.workload.identity/use");
    assertThat(Fields.strings(marked, "metadata", "annotations"))
        .containsOnlyKeys(
            "setkeeper.io/attempt",
            "iam.amazonaws.com/role",
            "karpenter.sh/do-not-disrupt",
            "cluster-autoscaler.kubernetes.io/safe-to-evict");
  }
}
