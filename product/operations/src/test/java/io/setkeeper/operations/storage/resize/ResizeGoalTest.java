package io.setkeeper.operations.storage.resize;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ExpandedStorage;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class ResizeGoalTest {
  private final ResizeRequest request =
      new ResizeRequest(Optional.empty(), Optional.of("fast"), Optional.empty(), true, false);
  private final ResizeGoal goal = new ResizeGoal(request);

  private static ObjectNode statefulSet(String size) {
    return Json.parse(
        """
        {"spec": {"volumeClaimTemplates": [{"metadata": {"name": "data"},
          "spec": {"resources": {"requests": {"storage": "%s"}}}}]}}
        """
            .formatted(size));
  }

  @Test
  void theSizeStaysWhenAnotherProgramChangesTheStatefulSetDuringAMoveToAnotherClass() {
    DesiredVolume first = goal.of(statefulSet("100Gi"));

    assertThat(goal.of(statefulSet("10Gi")))
        .isEqualTo(first)
        .isNotEqualTo(request.of(statefulSet("10Gi")));
  }

  @Test
  void aMoveToAnotherClassKeepsTheSizeToWhichMaintenanceHasExpandedTheVolumes() {
    ObjectNode expanded = statefulSet("10Gi");
    Json.with(expanded, "metadata", "annotations").put(ExpandedStorage.KEY, "data=35Gi");

    assertThat(goal.of(expanded).size().text()).isEqualTo("35Gi");
  }

  @Test
  void aNewVolumeIsNotDeletedAgainAfterMaintenanceHasExpandedIt() {
    assertThat(fits("old", "35Gi")).isFalse();
    assertThat(fits("new", "10Gi")).isTrue();
    assertThat(fits("new", "35Gi")).isTrue();
  }

  private boolean fits(String uid, String size) {
    JsonNode pvc =
        Json.parse(
            """
            {"metadata": {"uid": "%s"},
             "spec": {"storageClassName": "fast", "resources": {"requests": {"storage": "%s"}}}}
            """
                .formatted(uid, size));
    MemberVolumes volumes =
        new MemberVolumes(
            AnySet.ofVoters(1), goal.of(statefulSet("10Gi")), Map.of("data-db-0", pvc));
    return goal.renewing(volumes).getFirst().fits();
  }
}
