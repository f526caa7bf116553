package io.setkeeper.glusterfs.provisioner;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.Config;
import io.setkeeper.testkit.FakeApi;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client with servers at the {@code resturl} whose answers it can't use. */
class OtherServicesTest {
  private final HttpClient http = HttpClient.newHttpClient();
  private final FakeApi server;
  private final VolumeServiceClient client;

  OtherServicesTest(@TempDir Path directory) throws IOException {
    server = new FakeApi();
    String url =
        Config.fromKubeconfig(Files.readString(server.kubeconfig(directory))).getMasterUrl();
    URI address = URI.create(url.replaceFirst("/$", ""));
    client =
        new VolumeServiceClient(
            new ServiceConnection(http, address, Optional.empty()), Duration.ofMinutes(1));
  }

  @AfterEach
  void close() {
    http.close();
    server.close();
  }

  @Test
  void aWebPageIsNoVolume() {
    server.with("GET /volumes/a", "<html>Welcome</html>");

    assertThatThrownBy(() -> client.volume("a"))
        .isInstanceOf(VolumeFailure.class)
        .hasMessageContaining("is not JSON");
  }

  @Test
  void aVolumeWithoutASizeIsRefused() {
    server.with("GET /volumes/a", "{\"id\": \"a\", \"name\": \"vol_a\"}");

    assertThatThrownBy(() -> client.volume("a"))
        .isInstanceOf(VolumeFailure.class)
        .hasMessageContainingAll("without id, name or size", "vol_a");
  }

  /** No node could mount a PersistentVolume without an address. */
  @Test
  void aClusterWhoseMachinesHaveNoAddressIsRefused() {
    server.with("GET /clusters/c", "{\"nodes\": [\"n\"]}").with("GET /nodes/n", "{}");

    assertThatThrownBy(() -> client.servers("c"))
        .isInstanceOf(VolumeFailure.class)
        .hasMessageContaining("names no machine of cluster c");
  }
}
