package io.setkeeper.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.testkit.Strangers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page's server for a cluster, run against an API server. */
class WebServerTest {
  private static final String ALL = "GET /apis/apps/v1/statefulsets";
  private static final String OF_SHOP = "GET /apis/apps/v1/namespaces/shop/statefulsets";
  private static final String SET =
      """
      {"metadata": {"name": "db", "namespace": "shop", "annotations": {
         "kubectl.kubernetes.io/last-applied-configuration": "hunter2",
         "setkeeper.io/note": "rest:https://ann:hunter2@store"}},
       "spec": {"replicas": 3, "serviceName": "db", "selector": {"matchLabels": {"a": "b"}},
         "template": {"spec": {"containers": [
           {"name": "mongo", "command": ["mongod", "--replSet=rs0", "--tlsMode=requireTLS"]}]}}}}
      """;
  private static final String LIST = "{\"items\": [" + SET + "]}";
  private static final String LOCAL = "Host: localhost:1";

  private final FakeApi cluster =
      new FakeApi().with(ALL, LIST).with(OF_SHOP, LIST).with(OF_SHOP + "/db", SET);
  private final ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
  private final WebApi api;
  private final WebServer server;

  WebServerTest(@TempDir Path one, @TempDir Path other) throws IOException {
    Path slow = FakeApi.kubeconfig(other, silent.getLocalPort());
    Files.writeString(slow, Files.readString(slow).replace("prod", "slow"));
    Site.Settings settings = new Site.Settings(MongodAccess.OPEN, Optional.empty(), "rights");
    api =
        WebApi.ofClusters(
            List.of(
                Site.ofContext(Optional.of(slow), "slow", Environment.ofProcess(), settings),
                Site.ofContext(
                    Optional.of(cluster.kubeconfig(one)),
                    "prod",
                    Environment.ofProcess(),
                    settings)));
    server = WebServer.start(0, api.routes());
  }

  @AfterEach
  void close() throws IOException {
    try (api;
        cluster;
        silent) {
      server.close();
    }
  }

  /** The JDK's client would not send another Host. */
  private String send(String method, String path, String... headers) throws IOException {
    try (Socket socket = new Socket(server.address().getHost(), server.address().getPort())) {
      String target = path.startsWith("/") ? path : server.address().getPath() + path;
      socket
          .getOutputStream()
          .write(
              "%s %s HTTP/1.0\r\n%s\r\n\r\n"
                  .formatted(method, target, String.join("\r\n", headers))
                  .getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private String awaitAnswer(String path, String text) {
    return await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> send("GET", path, LOCAL), it -> it.contains(text));
  }

  @Test
  void clientsWithoutTheTokenAreLimitedAndLockNobodyOut() throws IOException {
    int port = server.address().getPort();
    String rest = " HTTP/1.1\r\n" + LOCAL + "\r\n\r\n";
    try (Socket browser = new Socket(server.address().getHost(), port)) {
      browser
          .getOutputStream()
          .write(("GET " + server.address().getPath() + rest).getBytes(StandardCharsets.UTF_8));
      assertThat(browser.getInputStream().read()).isEqualTo('H');
      try (Strangers strangers = new Strangers(port, 300, "GET /" + rest)) {
        await().until(() -> strangers.open() == WebServer.MOST_CLIENTS - 1);
        assertThat(send("GET", "", LOCAL)).contains(" 200 ");
      }
    }
  }

  @Test
  void aRequestThatIsTooLargeIsRefused() throws IOException {
    assertThat(send("GET", "", LOCAL, "Cookie: " + "x".repeat(8200))).contains(" 431 ");
    assertThat(send("POST", "", LOCAL, "Content-Length: 9000")).contains(" 413 ");
  }

  @Test
  void aRequestWithoutTheTokenOrFromAnotherSiteIsRefusedAndReadsNothing() throws IOException {
    String sets = "api/sets?place=prod";
    assertThat(
            List.of(
                send("GET", "/", LOCAL),
                send("GET", "/" + sets, LOCAL),
                send("GET", "/" + Guard.create().token() + "/" + sets, LOCAL),
                send("GET", sets, "Host: localhost.example"),
                send("GET", sets, LOCAL, "Origin: http://localhost:2"),
                send("GET", sets, LOCAL, "Origin: null")))
        .allMatch(it -> it.contains(" 403 "));
    assertThat(send("GET", "", LOCAL, "Origin: http://localhost:1"))
        .contains(" 200 ", "default-src 'none'");
    assertThat(cluster.requests()).isEmpty();
  }

  @Test
  void aClusterHasNoPlayground() throws IOException {
    assertThat(
            send(
                "POST",
                "api/playground?place=prod&namespace=shop&name=db&action=kill&pod=db-0",
                LOCAL))
        .contains(" 404 ");
    assertThat(api.routes().keySet()).allMatch(route -> route.startsWith("GET"));
  }

  @Test
  void aSilentContextHoldsUpNoOther() {
    assertThat(awaitAnswer("api/sets?all=true", "its mongods require TLS"))
        .contains("\"slow\",\"isReading\":true");
  }

  @Test
  void whoMayListOnlyOneNamespaceGetsItsSets() {
    cluster.forbidding(ALL, "User ann cannot list statefulsets at the cluster scope");

    assertThat(awaitAnswer("api/sets?place=prod", "\"statefulSet\":\"db\""))
        .contains("this list has only shop");
  }

  @Test
  void aSetWhoseMembersCannotBeAskedHasARemedyAndShowsNoPassword() {
    assertThat(awaitAnswer("api/set?place=prod&namespace=shop&name=db", "\"detail\""))
        .contains("MONGO_TLS_CA", "ann:***@store", "\"history\"")
        .doesNotContain("hunter2");
  }

  @Test
  void aWrongAddressIsNamed() throws IOException {
    assertThat(send("GET", "api/sets?place=test", LOCAL)).contains(" 400 ", "no context 'test'");
    assertThat(send("GET", "api/set?namespace=a/b&name=db", LOCAL))
        .contains("'a/b' is not a valid namespace");
    assertThat(awaitAnswer("api/set?place=prod&namespace=shop&name=gone", "failure"))
        .contains("no StatefulSet 'gone'");
  }

  @Test
  void theAdviceIsReadOnlyOnRequestAndForAnOfferedPeriod() throws IOException {
    String advice = "api/advice?place=prod&namespace=shop&name=gone&of=set";

    assertThat(send("GET", advice, LOCAL)).endsWith("{\"isReading\":false}");
    assertThat(send("GET", advice + "&since=9y", LOCAL)).contains(" 400 ", "no period '9y'");
    assertThat(cluster.requests()).isEmpty();
    assertThat(send("GET", advice + "&since=1h", LOCAL)).contains(" 200 ");
    assertThat(awaitAnswer(advice, "failure")).contains("no StatefulSet 'gone'");
  }

  @Test
  void accidentsAreSearchedOnlyOnRequestAndForAnOfferedPeriod() throws IOException {
    String accidents = "api/accidents?place=prod&namespace=shop&name=gone&of=set";

    assertThat(send("GET", accidents, LOCAL)).endsWith("{\"isReading\":false}");
    assertThat(send("GET", accidents + "&since=15m", LOCAL))
        .contains(" 400 ", "setkeeper backup log --since");
    assertThat(cluster.requests()).isEmpty();
    assertThat(send("GET", accidents + "&since=7d", LOCAL)).contains(" 200 ");
    assertThat(awaitAnswer(accidents, "failure")).contains("no StatefulSet 'gone'");
  }

  @Test
  void aPortInUseIsRefused() {
    assertThatThrownBy(() -> WebServer.start(server.address().getPort(), Map.of()))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("omit --port");
  }
}
