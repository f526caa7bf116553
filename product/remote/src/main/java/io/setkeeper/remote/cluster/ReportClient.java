package io.setkeeper.remote.cluster;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SidecarContract;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.observe.MemberReport;
import io.setkeeper.observe.MemberReportJson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** The request for a sidecar's current {@link MemberReport}, through a port-forward. */
public final class ReportClient {
  private static final int TIMEOUT_MILLIS = 5000;

  private ReportClient() {}

  /**
   * Returns the report; empty after any failure.
   *
   * @param credentials groups of which mongod must accept one each. Only their digests are sent
   */
  public static Optional<MemberReport> request(
      Kube kube, JsonNode pod, List<List<Credentials>> credentials) {
    int port =
        SidecarContract.httpPort(
            PodTemplate.ofSpec(pod.path("spec")).sidecars().stream().findFirst());
    if (port == 0) {
      return Optional.empty();
    }
    String body =
        credentials.stream()
            .map(group -> group.stream().map(Credentials::digest).collect(Collectors.joining(" ")))
            .collect(Collectors.joining("\n"));
    try (Forwards forwards = new Forwards(kube, Json.namespace(pod))) {
      return post(forwards.to(Json.name(pod), port), body).flatMap(MemberReportJson::parse);
    } catch (IOException | UncheckedIOException _) {
      return Optional.empty();
    }
  }

  /**
   * Returns the line after the headers. The container runtime closes the stream only a second
   * later.
   */
  private static Optional<String> post(HostPort sidecar, String body) throws IOException {
    String request =
        String.join(
            "\r\n",
            "POST " + MemberReport.PATH + " HTTP/1.1",
            "Host: localhost",
            "Content-Length: " + body.length(),
            "",
            body);
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(new InetSocketAddress(sidecar.host(), sidecar.port()));
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      return new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
          .lines()
          .dropWhile(line -> !line.isEmpty())
          .skip(1)
          .findFirst();
    }
  }
}
