package io.setkeeper.status.risk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Placement;
import io.setkeeper.core.state.Pod;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.testkit.FakeApi;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeZonesTest {
  private static final String NODE_A = "GET /api/v1/nodes/a";
  private static final String EAST =
      "{\"metadata\": {\"labels\": {\"topology.kubernetes.io/zone\": \"east\"}}}";

  @Test
  void aPodGetsTheZoneOfItsNodeIfTheUserMayReadIt(@TempDir Path directory) throws IOException {
    try (FakeApi api = new FakeApi();
        Kube kube = Kube.open(api.kubeconfig(directory))) {
      var _ = api.with(NODE_A, EAST).forbidding("GET /api/v1/nodes/b", "no");
      NodeZones zones = new NodeZones(kube);

      assertThat(zones.addTo(on("a")).zone()).contains("east");
      assertThat(zones.addTo(on("a")).zone()).contains("east");
      assertThat(zones.addTo(on("b")).zone()).isEmpty();
      assertThat(zones.addTo(on("b").withZone(Optional.of("west"))).zone()).contains("west");
      assertThat(api.requests()).filteredOn(it -> it.startsWith(NODE_A)).hasSize(1);
    }
  }

  @Test
  void aFailedRequestIsNotRememberedAsANodeWithoutAZone(@TempDir Path directory)
      throws IOException {
    try (FakeApi api = new FakeApi();
        Kube kube = Kube.open(api.kubeconfig(directory))) {
      var _ = api.with(NODE_A, EAST);
      NodeZones zones = new NodeZones(kube);

      api.failNext(500);
      assertThatThrownBy(() -> zones.addTo(on("a"))).isInstanceOf(ApiException.class);

      assertThat(zones.addTo(on("a")).zone()).contains("east");
    }
  }

  private static Pod on(String node) {
    return new Pod(
            "db-0",
            0,
            "uid",
            HostPort.parse("db-0.db:27017"),
            Optional.empty(),
            true,
            Optional.empty(),
            Optional.empty())
        .withPlacement(Placement.on(node));
  }
}
