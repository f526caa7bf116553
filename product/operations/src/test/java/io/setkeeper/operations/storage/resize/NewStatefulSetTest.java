package io.setkeeper.operations.storage.resize;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class NewStatefulSetTest {
  private static final DesiredVolume WANTED =
      new DesiredVolume("data", new Quantity("2Gi", 2L << 30), Optional.of("fast"));

  private static ObjectNode live() {
    return Json.parse(
        """
        {"metadata": {"name": "db", "uid": "u", "resourceVersion": "7", "generation": 3,
           "creationTimestamp": "2026-01-01T00:00:00Z", "finalizers": ["orphan", "keep.example/it"],
           "annotations": {"meta.helm.sh/release-name": "db"},
           "managedFields": [{"manager": "helm", "operation": "Apply"},
                             {"manager": "controller", "subresource": "status"}]},
         "spec": {"template": {"spec": {"dnsPolicy": "ClusterFirst"}},
           "persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete", "whenScaled": "Retain"},
           "volumeClaimTemplates": [
             {"metadata": {"name": "logs"}, "spec": {"resources": {"requests": {"storage": "1Gi"}}}},
             {"metadata": {"name": "data",
                "annotations": {"volume.beta.kubernetes.io/storage-class": "slow"}},
              "spec": {"resources": {"requests": {"storage": "1Gi"}}}}]},
         "status": {"replicas": 3}}
        """);
  }

  @Test
  void onlyTheClaimTemplateAndWhatTheServerSetsAreDifferent() {
    assertThat(NewStatefulSet.of(live(), WANTED))
        .isEqualTo(
            Json.parse(
                """
                {"metadata": {"name": "db", "annotations": {"meta.helm.sh/release-name": "db"},
                   "finalizers": ["keep.example/it"],
                   "managedFields": [{"manager": "helm", "operation": "Apply"}]},
                 "spec": {"template": {"spec": {"dnsPolicy": "ClusterFirst"}},
                   "persistentVolumeClaimRetentionPolicy":
                     {"whenDeleted": "Delete", "whenScaled": "Retain"},
                   "volumeClaimTemplates": [
                     {"metadata": {"name": "logs"},
                      "spec": {"resources": {"requests": {"storage": "1Gi"}}}},
                     {"metadata": {"name": "data", "annotations": {}},
                      "spec": {"resources": {"requests": {"storage": "2Gi"}},
                               "storageClassName": "fast"}}]}}
                """));
  }

  @Test
  void theRetentionPolicyThatWasChangedForTheDeletionComesBack() {
    ObjectNode changed = live();
    ObjectNode patch = NewStatefulSet.releasing(changed);
    Json.with(changed, "metadata", "annotations")
        .setAll(Json.with(patch, "metadata", "annotations"));
    Json.with(changed, "spec", "persistentVolumeClaimRetentionPolicy").put("whenDeleted", "Retain");

    assertThat(NewStatefulSet.deletesPvcs(changed)).isFalse();
    assertThat(NewStatefulSet.of(changed, WANTED)).isEqualTo(NewStatefulSet.of(live(), WANTED));
  }
}
