package io.setkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.testkit.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Compares the objects on the monitoring page with the pods that {@code create} writes. */
class MonitoringPageTest {
  @Test
  void thePodMonitorAndItsPolicySelectTheSidecarsOfANewSet(@TempDir Path directory)
      throws IOException {
    String[] create = {
      "create",
      "shop",
      "-n",
      "shop",
      "--sidecar-image=example.org/keeper:1",
      "-o",
      directory.toString()
    };
    InProcess.run(create).succeeded();
    JsonNode pod =
        spec("StatefulSet", Files.readString(directory.resolve("statefulset.yaml")))
            .path("template");
    String page = Files.readString(Path.of("../docs/operate/monitoring.md"));
    String firstBlock = Printed.blocks(page, "yaml").findFirst().orElseThrow();
    JsonNode monitor = spec("PodMonitor", firstBlock);
    JsonNode policy = spec("NetworkPolicy", firstBlock);

    assertThat(pod.at("/metadata/labels"))
        .isEqualTo(monitor.at("/selector/matchLabels"))
        .isEqualTo(policy.at("/podSelector/matchLabels"));
    assertThat(pod.findParents("containerPort"))
        .filteredOn(port -> port.path("name").equals(monitor.at("/podMetricsEndpoints/0/port")))
        .extracting(port -> port.path("containerPort"))
        .containsExactly(policy.at("/ingress/0/ports/0/port"));
  }

  private static JsonNode spec(String kind, String yaml) {
    return ParsedFile.of(kind, yaml).trees().stream()
        .filter(object -> object.path("kind").asString().equals(kind))
        .findFirst()
        .orElseThrow()
        .path("spec");
  }
}
