package io.setkeeper.status.vitals;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.RestartProbe;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class OutdatedSidecarsTest {
  @ParameterizedTest
  @CsvSource({
    "true, converged, standby, true",
    "true, converged, 'standby,restart-pipe', false",
    "true, '', '', false",
    "false, converged, standby, false"
  })
  void onlyASidecarThatHasReportedWithoutThePipeOfItsProbeIsNamed(
      boolean usesPipe, String decision, String capabilities, boolean isNamed) {
    String script =
        usesPipe ? RestartProbe.DIRECTORY + "/" + RestartProbe.PIPE : RestartProbe.HTTP_PATH;
    ObjectNode pod =
        Json.parse(
                """
                {"metadata": {"name": "db-0"},
                 "spec": {"containers": [{"name": "mongo", "command": ["mongod", "--replSet", "rs0"],
                   "livenessProbe": {"exec": {"command": ["bash", "-c", "%s"]}}}]}}
                """
                    .formatted(script))
            .asObject();
    Json.with(pod, "metadata", "annotations")
        .put(Annotations.DECISION, decision)
        .put(Annotations.CAPABILITIES, capabilities);

    assertThat(OutdatedSidecars.warning(List.of(pod)).stream())
        .hasSize(isNamed ? 1 : 0)
        .allMatch(it -> it.cause().contains("the sidecar of db-0 is too old"));
  }
}
