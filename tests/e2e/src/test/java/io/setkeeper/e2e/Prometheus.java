package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Node;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A Prometheus server in the cluster's network, with the documented configuration for one
 * namespace.
 */
final class Prometheus implements AutoCloseable {
  private static final String ADDRESS = "127.0.0.1:19090";

  private final Node node;
  private final Background server;

  Prometheus(TestSet set, Path rules, Path directory) throws IOException {
    node = set.target().node().orElseThrow();
    String kubeconfig = Run.ok(node.inside(List.of("printenv", "KUBECONFIG"))).strip();
    String configuration =
        new Page("docs/operate/monitoring.md")
            .block("yaml", "scrape_configs")
            .replace("rules.yaml", "'" + rules + "'")
            .replace(
                "role: pod",
                "role: pod, kubeconfig_file: '%s', namespaces: {names: [%s]}"
                    .formatted(kubeconfig, set.namespace()));
    Path file =
        Files.writeString(
            directory.resolve("prometheus.yaml"),
            "global: {scrape_interval: 10s, evaluation_interval: 10s}\n" + configuration);
    server =
        Background.start(
            new ProcessBuilder(
                node.inside(
                    List.of(
                        Need.PROMETHEUS.program().toString(),
                        "--config.file=" + file,
                        "--storage.tsdb.path=" + directory.resolve("tsdb"),
                        "--web.listen-address=" + ADDRESS))));
  }

  /** The series that an instant query returns. */
  List<JsonNode> query(String expression) {
    return get("query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8))
        .path("result")
        .valueStream()
        .toList();
  }

  /** The rules, with their state and health. */
  List<JsonNode> rules() {
    return get("rules").at("/groups/0/rules").valueStream().toList();
  }

  private JsonNode get(String path) {
    Run run =
        Run.of(
            new ProcessBuilder(
                node.inside(
                    List.of(
                        "curl",
                        "-sS",
                        "--fail-with-body",
                        "--noproxy",
                        "*",
                        "http://" + ADDRESS + "/api/v1/" + path))));
    assertThat(run.exitCode()).as("%s%n%s", run, server.err()).isZero();
    return JsonMapper.shared().readTree(run.out()).path("data");
  }

  @Override
  public void close() {
    server.close();
  }
}
