package io.setkeeper.remote.cluster;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SidecarContract;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.observe.MemberReport;
import io.setkeeper.observe.MemberReportJson;
import io.setkeeper.observe.PeerRequirement;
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
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The requests for a sidecar's reports about members, through a port-forward. */
public final class ReportClient {
  private static final int TIMEOUT_MILLIS = 5000;
  private static final int OTHER_SITE_MILLIS = 45_000;

  private ReportClient() {}

  /**
   * Returns the report; empty after any failure.
   *
   * @param credentials groups of which mongod must accept one each. Only their digests are sent
   */
  public static Optional<MemberReport> request(
      Kube kube, JsonNode pod, List<List<Credentials>> credentials) {
    String body =
        credentials.stream()
            .map(group -> group.stream().map(Credentials::digest).collect(Collectors.joining(" ")))
            .collect(Collectors.joining("\n"));
    return send(kube, pod, MemberReport.PATH, body, TIMEOUT_MILLIS)
        .flatMap(MemberReportJson::parse);
  }

  /** The other site's members that do not meet a requirement; empty after any failure. */
  public static Optional<List<String>> unmet(Kube kube, JsonNode pod, PeerRequirement required) {
    return send(kube, pod, PeerRequirement.PATH, required.text(), OTHER_SITE_MILLIS)
        .filter(it -> it.startsWith(PeerRequirement.UNMET))
        .map(it -> Stream.of(it.split(" ", -1)).skip(1).toList());
  }

  private static Optional<String> send(
      Kube kube, JsonNode pod, String path, String body, int timeoutMillis) {
    int port =
        SidecarContract.httpPort(
            PodTemplate.ofSpec(pod.path("spec")).sidecars().stream().findFirst());
    if (port == 0) {
      return Optional.empty();
    }

    try (Forwards forwards = new Forwards(kube, Json.namespace(pod))) {
      return post(forwards.to(Json.name(pod), port), path, body, timeoutMillis);
    } catch (IOException | UncheckedIOException _) {
      return Optional.empty();
    }
  }

  /**
   * Returns the line after the headers. The container runtime closes the stream only a second
   * later.
   */
  private static Optional<String> post(
      HostPort sidecar, String path, String body, int timeoutMillis) throws IOException {
    String request =
        String.join(
            "\r\n",
            "POST " + path + " HTTP/1.1",
            "Host: localhost",
            "Content-Length: " + body.getBytes(StandardCharsets.UTF_8).length,
            "",
            body);
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(new InetSocketAddress(sidecar.host(), sidecar.port()));
      socket.setSoTimeout(timeoutMillis);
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
