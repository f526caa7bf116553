package io.setkeeper.status.risk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Placement;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.testkit.FakeApi;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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

  @Test
  void theMembersTagIsItsZoneOnlyIfNodesCantBeRead(@TempDir Path directory) throws IOException {
    Member member = Member.voter(0, on("a").host()).withTag(Member.ZONE_TAG, "west");
    ReplicaSetConfig config = ReplicaSetConfig.initial("rs0", List.of(member));
    Mongod primary =
        new Mongod.InSet(
            0, MemberState.PRIMARY, true, 1, config, true, List.of(), Duration.ZERO, true);
    Snapshot snapshot =
        new Snapshot(
            "db-0",
            new StatefulSetView.Known("shop", "db", 1, 0, false, true, AnnotationSpec.NONE),
            List.of(on("a")),
            List.of(),
            new PersistedState.None(),
            new LeaseView.Free(),
            Map.of("db-0", primary));
    try (FakeApi api = new FakeApi();
        Kube kube = Kube.open(api.kubeconfig(directory))) {
      var _ = api.with(NODE_A, "{}");
      assertThat(new NodeZones(kube).addTo(snapshot).pods().getFirst().zone()).isEmpty();

      var _ = api.forbidding(NODE_A, "no");
      assertThat(new NodeZones(kube).addTo(snapshot).pods().getFirst().zone()).contains("west");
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
