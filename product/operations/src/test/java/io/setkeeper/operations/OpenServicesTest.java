package io.setkeeper.operations;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.testkit.FakeApi;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenServicesTest {
  private static final MongoSet SET =
      new MongoSet(
          "shop", "db", "rs0", 3, 0, "db", "cluster.local", "mongo", 27017, true, true, List.of());

  @TempDir Path folder;

  private void require(String annotations, String service) throws IOException {
    String services =
        """
        {"apiVersion": "v1", "kind": "ServiceList", "items": [{"metadata": {"name": "%s"},
          "spec": {"type": "NodePort", "selector": {"statefulset.kubernetes.io/pod-name": "db-4"}}}]}"""
            .formatted(service);
    try (FakeApi api =
            new FakeApi()
                .with(
                    "GET /apis/apps/v1/namespaces/shop/statefulsets/db",
                    "{\"metadata\": {\"name\": \"db\", \"annotations\": {%s}}}"
                        .formatted(annotations))
                .with("GET /api/v1/namespaces/shop/services", services);
        Kube kube = Kube.open(api.kubeconfig(folder))) {
      OpenServices.requireNone(kube, SET);
    }
  }

  @Test
  void aServiceThatOutlivesTheHorizonsKeepsLoginAndTlsOn() {
    assertThatThrownBy(() -> require("", "db-4-external")).isInstanceOf(BlockedException.class);
    assertThatThrownBy(() -> require("\"setkeeper.io/external\": \"none\"", "mine"))
        .isInstanceOf(BlockedException.class);
  }

  @Test
  void theOwnServiceOfASetWithoutTheAnnotationIsNoObstacle() {
    assertThatCode(() -> require("", "mine")).doesNotThrowAnyException();
  }
}
