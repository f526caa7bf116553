package io.setkeeper.operations.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.mongodb.ConnectedClient;
import io.setkeeper.operations.migrate.ConnectedClientCheck.ClientComparison;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientComparisonTest {
  private static ConnectedClient shop(String host, int monitors) {
    return new ConnectedClient(host, "shop", monitors);
  }

  @Test
  void onlyTheReplicaOfAnApplicationThatIsMissingIsNamed() {
    assertThat(
            ClientComparison.missing(
                List.of(shop("10.0.0.1", 0), shop("10.0.0.2", 0)), List.of(shop("10.0.0.1", 0))))
        .containsExactly(shop("10.0.0.2", 0));
  }

  @Test
  void aDirectConnectionBesideAnotherClientOfTheSameProcessIsFound() {
    assertThat(ClientComparison.missing(List.of(shop("10.0.0.1", 2)), List.of(shop("10.0.0.1", 1))))
        .hasSize(1);
  }

  @Test
  void clientsWhoseAddressesAreTranslatedAreNotMissing() {
    List<ConnectedClient> pods = List.of(shop("10.0.0.1", 1), shop("10.0.0.2", 1));
    List<ConnectedClient> node = List.of(shop("192.0.2.1", 2));

    assertThat(ClientComparison.missing(pods, node)).isEmpty();
    assertThat(ClientComparison.missing(node, pods)).isEmpty();
    assertThat(ClientComparison.missing(node, pods.subList(0, 1))).isEqualTo(node);
  }
}
