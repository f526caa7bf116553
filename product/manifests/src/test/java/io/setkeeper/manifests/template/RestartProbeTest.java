package io.setkeeper.manifests.template;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The probe's script, run by bash against a socket that stands for the sidecar. */
@Needs(Need.BASH)
class RestartProbeTest {
  private static final String REQUEST = "POST /restart-probe HTTP/1.0\r\nContent-Length: 0\r\n\r\n";
  private static final Result SILENT_SUCCESS = new Result(0, "");

  @AutoClose private ServerSocket sidecar;

  private record Result(int exitCode, String output) {}

  @BeforeEach
  void listen() throws IOException {
    sidecar = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
    sidecar.setSoTimeout(30_000);
  }

  private static ObjectNode container(String yaml) {
    return YAMLMapper.shared().readTree(yaml).asObject();
  }

  /** Starts the probe, which waits this many seconds for an answer. */
  private Process start(int seconds) throws IOException {
    String yaml = RestartProbe.yaml(sidecar.getLocalPort()).replace("-t 90", "-t " + seconds);
    List<String> command = Fields.texts(container(yaml), "livenessProbe", "exec", "command");
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().clear();
    return builder.start();
  }

  private static Result resultOf(Process probe) throws IOException, InterruptedException {
    String output = new String(probe.getInputStream().readAllBytes(), US_ASCII);
    return new Result(probe.waitFor(), output.strip());
  }

  private Result after(String answer) throws IOException, InterruptedException {
    Process probe = start(90);
    try (Socket connection = sidecar.accept()) {
      connection.setSoTimeout(30_000);
      assertThat(connection.getInputStream().readNBytes(REQUEST.length()))
          .asString(US_ASCII)
          .isEqualTo(REQUEST);
      connection.getOutputStream().write(answer.getBytes(US_ASCII));
    }
    return resultOf(probe);
  }

  @ParameterizedTest
  @ValueSource(strings = {"410 Gone", "410 "})
  void itFailsWhenTheSidecarRequestsARestart(String status) throws Exception {
    assertThat(after("HTTP/1.1 " + status + "\r\n\r\n"))
        .isEqualTo(new Result(1, RestartProbe.MESSAGE));
  }

  @ParameterizedTest
  @ValueSource(strings = {"200 OK", "404 Not Found", "405 Method Not Allowed", "503 410", "* ["})
  void itSucceedsOnAnyOtherStatus(String status) throws Exception {
    assertThat(after("HTTP/1.1 " + status + "\r\nContent-Length: 410\r\n\r\n"))
        .isEqualTo(SILENT_SUCCESS);
  }

  @Test
  void itSucceedsIfTheConnectionIsClosedWithoutAnAnswer() throws Exception {
    assertThat(after("")).isEqualTo(SILENT_SUCCESS);
  }

  @Test
  void itSucceedsIfTheConnectionIsReset() throws Exception {
    Process probe = start(90);
    try (Socket connection = sidecar.accept()) {
      connection.setSoLinger(true, 0);
    }
    assertThat(resultOf(probe)).isEqualTo(SILENT_SUCCESS);
  }

  @Test
  void itSucceedsIfNothingListens() throws Exception {
    sidecar.close();
    assertThat(resultOf(start(90))).isEqualTo(SILENT_SUCCESS);
  }

  @Test
  void itSucceedsIfTheSidecarHangs() throws Exception {
    assertThat(resultOf(start(1))).isEqualTo(SILENT_SUCCESS);
  }

  @Test
  void itsPortIsReadBack() {
    assertThat(RestartProbe.portIn(Container.of(container(RestartProbe.yaml(9000)))))
        .contains(9000);
    assertThat(RestartProbe.portIn(Container.of(Json.object()))).isEmpty();
  }
}
