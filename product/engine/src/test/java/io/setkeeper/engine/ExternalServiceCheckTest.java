package io.setkeeper.engine;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ExternalServiceCheckTest {
  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final FakeSet set = new FakeSet(fixture, "db", 3);

  private void require(String service) {
    fixture
        .api()
        .with(
            "list services",
            """
            {"apiVersion": "v1", "kind": "ServiceList", "items": [{"metadata": {"name": "%s"},
              "spec": {"type": "NodePort", "selector": {"statefulset.kubernetes.io/pod-name": "db-4"}}}]}\
            """
                .formatted(service));
    ExternalServiceCheck.requireNone(fixture.kube(), FakeSet.described("db", "rs0", 3));
  }

  @Test
  void aServiceThatOutlivesTheHorizonsKeepsAuthenticationAndTlsOn() {
    assertThatThrownBy(() -> require("db-4-external")).isInstanceOf(BlockedException.class);
    set.annotations().put("setkeeper.io/external", "none");
    assertThatThrownBy(() -> require("mine")).isInstanceOf(BlockedException.class);
  }

  @Test
  void theOwnServiceOfASetWithoutTheAnnotationIsNoObstacle() {
    assertThatCode(() -> require("mine")).doesNotThrowAnyException();
  }
}
