package io.setkeeper.integration;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Writer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The commands that work on a cluster. The cluster is the sandbox, used through its kubeconfig: the
 * commands know only its API server, which forwards every byte to a mongod.
 */
@Tag("long")
class ConnectIT {
  @RegisterExtension private static final TestSet set = TestSet.inSandbox().build();

  private static final Cli setkeeper = set.cli();

  private static ProcessBuilder atCluster(String... args) {
    List<String> all = new ArrayList<>(List.of(args));
    all.addAll(1, List.of("--kubeconfig", setkeeper.kubeconfig().toString()));
    return setkeeper.bare().builder(all);
  }

  private static String ok(String... args) {
    Run result = Run.of(atCluster(args));
    assertThat(result.exitCode()).as(result.out()).isZero();
    return result.out();
  }

  private static Map<String, Integer> ports(JsonNode line) {
    return StreamSupport.stream(line.path("members").spliterator(), false)
        .collect(toMap(m -> m.path("pod").asString(), m -> m.path("port").asInt()));
  }

  private static boolean hasMembers(JsonNode line, int wanted) {
    return line.path("members").size() == wanted;
  }

  @Test
  void anOutsideDriverFollowsTheSetThroughFailoverAndScaling() throws Exception {
    JsonNode status = JsonMapper.shared().readTree(ok("status", "-o", "json"));
    assertThat(status.path("healthy").asBoolean()).isTrue();
    assertThat(ok("uri", "--internal"))
        .startsWith("mongodb://mongo-0.mongo.default.svc.cluster.local:27017,");

    Map<String, Integer> ports;
    try (Connection connection = connect()) {
      JsonNode ready = connection.awaitLine("the proxies open", line -> hasMembers(line, 3));
      ports = ports(ready);
      assertThat(hostsSeen(ready.path("uri").asString())).isEqualTo(proxies(ports));
      try (Writer writer = Writer.start(ready.path("uri").asString(), "connect")) {
        String primary = ready.path("primary").asString();
        ok("delete", "pod/" + primary);
        connection.awaitLine(
            "another primary",
            line -> !List.of(primary, "").contains(line.path("primary").asString("")));
        writer.awaitMore(10);

        ok("scale", "statefulset/mongo", "--replicas=5");
        JsonNode five = connection.awaitLine("five proxies", line -> hasMembers(line, 5));
        assertThat(ports(five)).containsAllEntriesOf(ports);
        writer.awaitMore(10);

        ok("scale", "statefulset/mongo", "--replicas=3");
        JsonNode three = connection.awaitLine("three proxies", line -> hasMembers(line, 3));
        assertThat(ports(three)).isEqualTo(ports);
        writer.awaitMore(10);
        assertThat(writer.finish().missing()).isEmpty();
      }
      assertThat(connection.words())
          .contains("The primary is mongo-", primaryIsUnavailable(ready), "is back", "is closed");
    }
    assertThat(ports.values()).allSatisfy(ConnectIT::isClosed);
    aCommandFindsTheStringAndItsExitCodeIsPassedOn();
  }

  private static String primaryIsUnavailable(JsonNode ready) {
    return ready.path("primary").asString() + " is unavailable";
  }

  private static Connection connect() {
    return Connection.start(
        atCluster("connect", "statefulset/mongo", "-o", "json"), set.directory().resolve("words"));
  }

  private static List<String> hostsSeen(String uri) {
    try (MongoClient client = MongoClients.create(uri)) {
      return client
          .getDatabase("admin")
          .runCommand(new Document("hello", 1))
          .getList("hosts", String.class)
          .stream()
          .sorted()
          .toList();
    }
  }

  private static List<String> proxies(Map<String, Integer> ports) {
    return ports.values().stream().map(port -> "127.0.0.1:" + port).sorted().toList();
  }

  private static void isClosed(int port) {
    assertThatThrownBy(
            () -> {
              try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                throw new IOException("open: " + socket);
              }
            })
        .isInstanceOf(ConnectException.class);
  }

  private static void aCommandFindsTheStringAndItsExitCodeIsPassedOn() {
    Run result =
        Run.of(
            atCluster(
                "connect", "--port", "27617", "--", "sh", "-c", "echo \"<$MONGODB_URI>\"; exit 7"));

    assertThat(result.exitCode()).as(result.out()).isEqualTo(7);
    assertThat(result.out())
        .contains("<mongodb://127.0.0.1:27617,127.0.0.1:27618,127.0.0.1:27619/?replicaSet=rs0>");
  }
}
