package io.setkeeper.keeper.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointsTest {
  @AutoClose private Endpoints endpoints;

  @BeforeEach
  void listen() throws IOException {
    endpoints =
        new Endpoints(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            Map.of(
                "/healthz",
                () -> EndpointResponse.unavailable("stuck"),
                "/broken",
                () -> {
                  throw new IllegalStateException("a bug");
                }),
            Map.of("/backup", text -> EndpointResponse.ok("noted " + text)));
  }

  private HttpResponse<String> get(String path) throws IOException, InterruptedException {
    return send(path, HttpRequest.newBuilder());
  }

  private HttpResponse<String> send(String path, HttpRequest.Builder request)
      throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + endpoints.address().getPort() + path);
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(request.uri(uri).build(), BodyHandlers.ofString());
    }
  }

  @Test
  void whatAProcessOfThePodPostsIsTaken() throws Exception {
    HttpResponse<String> response =
        send("/backup", HttpRequest.newBuilder().POST(BodyPublishers.ofString("report")));
    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.body()).isEqualTo("noted report\n");
    assertThat(get("/backup").statusCode()).isEqualTo(405);
  }

  @Test
  void anAnswerIsALineWithItsStatus() throws Exception {
    HttpResponse<String> response = get("/healthz?verbose");
    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(response.body()).isEqualTo("stuck\n");
  }

  @Test
  void anUnknownPathGetsTheListOfPaths() throws Exception {
    HttpResponse<String> response = get("/health");
    assertThat(response.statusCode()).isEqualTo(404);
    assertThat(response.body()).contains("/healthz");
  }

  @Test
  void anExceptionIsAnsweredWith500() throws Exception {
    assertThat(get("/broken").statusCode()).isEqualTo(500);
  }

  @Test
  void anAddressThatIsTakenIsRefused() {
    assertThatThrownBy(() -> new Endpoints(endpoints.address(), Map.of(), Map.of()))
        .isInstanceOf(BindException.class);
  }

  @ParameterizedTest
  @CsvSource({
    "the backup process by default, 0.0.0.0, 127.0.0.1, 127.0.0.1, true",
    "the same over IPv6, ::, ::1, ::1, true",
    "the backup process in a sandbox, 127.8.9.10, 127.0.0.1, 127.8.9.10, true",
    "the backup process with the pod's address as its host, 10.0.0.7, 10.0.0.7, 10.0.0.7, true",
    "the proxy of a mesh from loopback, 0.0.0.0, 127.0.0.6, 10.0.0.7, false",
    "the proxy of a mesh from the pod's address, 0.0.0.0, 10.0.0.7, 10.0.0.7, false",
    "another pod, 10.0.0.7, 10.0.0.8, 10.0.0.7, false"
  })
  void onlyTheProcessesOfThePodMayPost(
      String who, String listens, String from, String to, boolean may) {
    assertThat(
            Endpoints.isOfThisPod(
                InetAddress.ofLiteral(listens),
                InetAddress.ofLiteral(from),
                InetAddress.ofLiteral(to)))
        .as(who)
        .isEqualTo(may);
  }
}
