package io.setkeeper.glusterfs.provisioner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.crypto.MACVerifier;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class VolumeServiceClientTest {
  private static final ProvisionRequest REQUEST =
      new ProvisionRequest(
          "pvc_default_data_1",
          100,
          3000,
          new Durability.Replicate(3),
          List.of(),
          List.of("network.ping-timeout 10"),
          1);

  @AutoClose private FakeVolumeService service;

  @BeforeEach
  void start() throws IOException {
    service = new FakeVolumeService();
  }

  @Test
  void aRepeatedRequestFindsTheFirstOnesVolume() throws VolumeFailure {
    VolumeServiceClient.Provisioned first = client(Optional.empty()).create(REQUEST);
    VolumeServiceClient.Provisioned second = client(Optional.empty()).create(REQUEST);
    assertThat(second).isEqualTo(first);
    assertThat(first.gid()).contains(3000);
    assertThat(service.volumes()).hasSize(1);
  }

  @Test
  void aConflictAlsoLeadsToTheFirstOnesVolume() throws VolumeFailure {
    service.refusesNamesWith(409);
    String id = client(Optional.empty()).create(REQUEST).id();
    assertThat(client(Optional.empty()).create(REQUEST).id()).isEqualTo(id);
  }

  @Test
  void aVolumeIsGrownByTheDifference() throws VolumeFailure {
    String id = client(Optional.empty()).create(REQUEST).id();
    client(Optional.empty()).expand(id, 50);
    assertThat(client(Optional.empty()).volume(id).size()).isEqualTo(150);
  }

  @Test
  void aVolumeThatTheServiceDoesNotHaveIsDeleted() throws VolumeFailure {
    String id = client(Optional.empty()).create(REQUEST).id();
    client(Optional.empty()).delete(id);
    client(Optional.empty()).delete(id);
    assertThat(service.volumes()).isEmpty();
  }

  @Test
  void eachRequestIsSignedForItsMethodAndPath() throws Exception {
    String key = "short key";
    client(Optional.of(new ServiceAuth.Key("admin", key))).servers("c1");
    SignedJWT token = SignedJWT.parse(service.tokens().getFirst().replaceFirst("^bearer ", ""));
    byte[] padded = Arrays.copyOf(key.getBytes(StandardCharsets.UTF_8), 32);
    assertThat(token.verify(new MACVerifier(padded))).isTrue();
    assertThat(token.getJWTClaimsSet().getIssuer()).isEqualTo("admin");
    // printf 'GET&/clusters/c1' | sha256sum
    assertThat(token.getJWTClaimsSet().getStringClaim("qsh"))
        .isEqualTo("476f3f229a54ffcc3b0f165dd0fcdf4508d37ae50e9cedd94dd26b3f69f31a4a");
    assertThat(service.tokens()).doesNotHaveDuplicates().hasSize(3);
  }

  @Test
  void withoutCredentialsNoTokenIsSent() throws VolumeFailure {
    assertThat(client(Optional.empty()).servers("c1")).containsExactly("10.0.0.1", "10.0.0.2");
    assertThat(service.tokens()).isEmpty();
  }

  @Test
  void theServicesOwnReasonIsPassedOn() {
    service.refuses("No space left on any machine");
    assertThatThrownBy(() -> client(Optional.empty()).create(REQUEST))
        .isInstanceOf(VolumeFailure.class)
        .hasMessageContaining("500 No space left on any machine");
  }

  @Test
  void anotherServersNotFoundDoesNotCountAsDeleted() throws IOException {
    HttpServer other = server(404, "<html>Not Found</html>", "");
    try {
      assertThatThrownBy(() -> client(address(other), Optional.empty()).delete("id-1"))
          .isInstanceOf(VolumeFailure.class)
          .hasMessageContaining("did not delete volume id-1");
    } finally {
      other.stop(0);
    }
  }

  @Test
  void aRedirectToAnotherServerIsNotFollowed() throws IOException {
    HttpServer other = server(303, "", service.address() + "/volumes");
    try {
      assertThatThrownBy(() -> client(address(other), Optional.empty()).create(REQUEST))
          .isInstanceOf(VolumeFailure.class)
          .hasMessageContaining("303");
      assertThat(service.requests()).isEmpty();
    } finally {
      other.stop(0);
    }
  }

  @Test
  void aServiceThatIsDownIsNamed() {
    String address = service.address();
    service.close();
    assertThatThrownBy(() -> client(address, Optional.empty()).create(REQUEST))
        .isInstanceOf(VolumeFailure.class)
        .hasMessageContaining("%s can't be reached".formatted(address));
  }

  private VolumeServiceClient client(Optional<ServiceAuth.Key> credentials) {
    return client(service.address(), credentials);
  }

  private static VolumeServiceClient client(String address, Optional<ServiceAuth.Key> credentials) {
    return new VolumeServiceClient(
        new ServiceConnection(HttpClient.newHttpClient(), URI.create(address), credentials),
        Duration.ofMinutes(5));
  }

  private static String address(HttpServer server) {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private static HttpServer server(int code, String text, String location) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            if (!location.isEmpty()) {
              exchange.getResponseHeaders().set("Location", location);
            }
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(code, bytes.length == 0 ? -1 : bytes.length);
            exchange.getResponseBody().write(bytes);
          }
        });
    server.start();
    return server;
  }
}
