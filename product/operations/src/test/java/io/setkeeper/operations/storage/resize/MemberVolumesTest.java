package io.setkeeper.operations.storage.resize;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.storage.ResizeState;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class MemberVolumesTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final JsonNode GROWN =
      Json.parse(
          """
      {"spec": {"resources": {"requests": {"storage": "200Gi"}}},
       "status": {"conditions": [{"type": "FileSystemResizePending", "lastTransitionTime": "2026-01-01T11:58:00Z"}]}}""");

  private static ResizeState.Replica replica(
      String phase, String created, Map<String, JsonNode> pvcs) {
    ObservedSet any = AnySet.ofVoters(1);
    JsonNode pod =
        Json.parse(
            """
        {"metadata": {"name": "db-0", "creationTimestamp": "2026-01-01T%s:00Z"}, "status": {"phase": "%s"}}"""
                .formatted(created, phase));
    return new MemberVolumes(
            new ObservedSet(
                any.statefulSet(), any.container(), any.snapshot(), any.status(), List.of(pod)),
            new DesiredVolume("data", Quantity.parse("200Gi").orElseThrow(), Optional.empty()),
            pvcs)
        .forPlan(NOW)
        .replicas()
        .getFirst();
  }

  @Test
  void aFileSystemWaitsOnlyForAPodThatStartedBeforeItsVolumeGrew() {
    assertThat(replica("Running", "11:00", Map.of("data-db-0", GROWN)).fileSystemPending())
        .hasMinutes(2);
    assertThat(replica("Running", "11:59", Map.of("data-db-0", GROWN)).fileSystemPending())
        .isZero();
  }

  @Test
  void onlyAPendingPodWaitsForAMissingPvc() {
    assertThat(replica("Pending", "11:59", Map.of()).withoutPvc()).hasMinutes(1);
    assertThat(replica("Running", "11:59", Map.of()).withoutPvc()).isZero();
    assertThat(replica("Pending", "11:59", Map.of("data-db-0", GROWN)).withoutPvc()).isZero();
  }
}
