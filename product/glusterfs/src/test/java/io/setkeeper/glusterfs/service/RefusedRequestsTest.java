package io.setkeeper.glusterfs.service;

import static io.setkeeper.glusterfs.service.RunningService.ID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.setkeeper.glusterfs.provisioner.VolumeServiceClient;
import io.setkeeper.glusterfs.volume.Volume;
import io.setkeeper.testkit.Strangers;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the service refuses, and its reasons. */
class RefusedRequestsTest {

  @TempDir private Path directory = Path.of("");
  @AutoClose private RunningService service;
  private FakeGluster gluster;
  private HeketiClient client;

  @BeforeEach
  void start() throws Exception {
    service = new RunningService(directory);
    gluster = service.gluster;
    client = service.client();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "POST | /volumes | nonsense | 400 | not a JSON object",
        "POST | /volumes | {} | 400 | size",
        "POST | /volumes | {\"size\":0} | 400 | 1 GiB or more",
        "POST | /volumes | {\"size\":1,\"clusters\":[\"8ec5\"]} | 400 | remove clusterid",
        "POST | /volumes | {\"size\":1,\"durability\":{\"type\":\"disperse\"}} | 400 | disperse",
        "POST | /volumes/0123456789abcdef0123456789abcdef/expand | {\"expand_size\":-1} | 400 | grows",
        "POST | /volumes/0123456789abcdef0123456789abcdef/expand | {\"expand_size\":2147483647} | 400 | grow",
        "GET | /volumes/x | '' | 404 | Id not found",
        "GET | /queue/x | '' | 404 | No operation x",
        "GET | /blockvolumes | '' | 404 | no GET /blockvolumes",
        "PUT | / | '' | 404 | no PUT /"
      })
  void aWrongRequestIsRefusedWithItsReason(
      String method, String path, String body, int status, String reason) {
    HttpResponse<String> answer = client.send(method, path, body);

    assertThat(answer.statusCode()).isEqualTo(status);
    assertThat(answer.body()).contains(reason);
  }

  /** It has its own process, because a JVM reads these limits only with its first HTTP server. */
  @Test
  void connectionsBeyondTheLimitAreClosed(@TempDir Path bricks) throws Exception {
    int most = VolumeService.MOST_CONNECTIONS;
    try (ServiceProcess process = ServiceProcess.start("127.0.0.1", bricks, bricks.resolve("no"));
        Strangers strangers =
            new Strangers(URI.create(process.url()).getPort(), most + 10, "GET /hello HTTP/1.1")) {
      await().until(() -> strangers.open() == most);
    }
  }

  @Test
  void aRequestThatIsTooLargeIsRefused() {
    assertThat(client.send("POST", "/volumes", " ".repeat(1 << 17)).statusCode()).isEqualTo(413);
  }

  @Test
  void withAKeyARequestWithoutATokenIsRefused() throws Exception {
    service.restart(Optional.of("secret"));
    client = service.client();

    assertThat(client.send("GET", "/volumes", "").statusCode()).isEqualTo(401);
    assertThat(client.send("DELETE", "/volumes/" + ID, "").body()).contains("no token");
  }

  @Test
  void aClientWithTheKeyGetsItsAnswer() throws Exception {
    service.restart(Optional.of("secret"));
    client = service.client();

    assertThat(VolumeServiceClient.list(service.url(), Optional.of("secret")))
        .extracting(Volume::name)
        .containsExactly("mine");
    assertThatThrownBy(() -> VolumeServiceClient.list(service.url(), Optional.of("guess")))
        .hasMessageContaining("restuserkey");
  }

  @Test
  void withoutAKeyTheServiceDoesNotListenOnEveryNetwork() {
    assertThatThrownBy(
            () -> VolumeService.start(gluster.settings(new InetSocketAddress(0), Optional.empty())))
        .isInstanceOf(UnusableSettings.class)
        .hasMessageContaining("--key-file");
  }

  @Test
  void aMissingDirectoryForTheVolumesIsNamed() throws Exception {
    Files.delete(gluster.bricks());

    assertThatThrownBy(() ->
            VolumeService.start(gluster.settings(RunningService.loopback(), Optional.empty())))
        .isInstanceOf(UnusableSettings.class)
        .hasMessageContaining(gluster.bricks().toString());
  }
}
