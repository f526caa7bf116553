package io.setkeeper.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.status.SetStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class RollOutChecksTest {
  private static List<StepReason> obstacles(String maxUnavailable, int probedPort) {
    String statefulSet =
        """
        {"spec": {"replicas": 3, "updateStrategy": {"rollingUpdate": {"maxUnavailable": %s}}}}
        """
            .formatted(maxUnavailable);
    String pod =
        """
        {"containers": [{"name": "helper", "image": "r.example/db/helper:1",
          "readinessProbe": {"httpGet": {"path": "/readyz", "port": %d}}}]}
        """
            .formatted(probedPort);
    return RollOutChecks.obstacles(
        new ObservedSet(
            Json.parse(statefulSet),
            "mongo",
            FakeSet.NO_MEMBERS,
            SetStatus.unknown("rs0"),
            List.of()),
        new PodTemplate(Json.parse(pod), ConfigMaps.NONE));
  }

  @Test
  void theSidecarsImageMayHaveAnyName() {
    assertThat(obstacles("1", 8427)).isEmpty();
  }

  @Test
  void theProbeOfAnotherProgramHoldsNoReplacementBack() {
    assertThat(obstacles("1", 8080)).containsExactly(OperationReason.NO_SIDECAR.with());
  }

  @Test
  void podsAreNotReplacedIfKubernetesMayTakeSeveralAtATime() {
    assertThat(obstacles("2", 8427))
        .containsExactly(OperationReason.SEVERAL_PODS_AT_A_TIME.with("2", 2L));
    assertThat(obstacles("\"100%\"", 8427))
        .containsExactly(OperationReason.SEVERAL_PODS_AT_A_TIME.with("100%", 3L));
  }
}
