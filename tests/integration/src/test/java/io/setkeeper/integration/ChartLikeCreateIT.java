package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The chart and {@code setkeeper create} write the same objects, each with its own code. */
@Needs(Need.HELM_3)
class ChartLikeCreateIT {
  private static final String CHART = "../../deploy/chart";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          shop-{ordinal}.db.example.org:443         | --cert-manager         | tls.certManager=true
          db.example.org:{30000+ordinal}            | --issuer=vault         | tls.issuer=vault
          a.example.org,b.example.org,c.example.org | --cluster-issuer=vault | tls.clusterIssuer=vault
          """)
  void certificatesRoutesAndPermissionsAreTheSame(
      String pattern, String option, String value, @TempDir Path directory) throws IOException {
    assertThat(compared(rendered("--set=" + value, "--set-literal=external.pattern=" + pattern)))
        .containsKeys("Certificate shop-tls", "Service shop-2-external", "Role shop-users")
        .isEqualTo(compared(created(directory, "--external=" + pattern, option)));
  }

  @Test
  void aShardedClusterHasTheSameObjectsPermissionsAndCommands(@TempDir Path directory)
      throws IOException {
    Map<String, Object> chart =
        essentials(rendered("--set=tls.certManager=true", "--set=sharding.shards=2"));
    // `create` keeps it apart from the manifests.
    chart.remove("Secret shop-app");

    assertThat(chart)
        .containsKey("StatefulSet shop-router")
        .containsExactlyInAnyOrderEntriesOf(
            essentials(created(directory, "--cert-manager", "--shards=2")));
  }

  @Test
  @Tag("long")
  void theMonitoringObjectsAreTheSame(@TempDir Path directory) throws IOException {
    Map<String, Object> chart =
        essentials(
            rendered(
                "--set=tls.certManager=true",
                "--set=monitoring.metrics=true,monitoring.alerts=true,monitoring.board=true"));
    chart.keySet().removeIf(it -> !it.matches("(PodMonitor|PrometheusRule) .*|.*-(metrics|board)"));

    assertThat(chart).hasSize(4);
    assertThat(essentials(created(directory, "--cert-manager", "--monitoring")))
        .containsAllEntriesOf(chart);
  }

  private static List<JsonNode> created(Path directory, String first, String second)
      throws IOException {
    Path created = directory.resolve("shop");
    Cli.launcher().ok("create", "shop", "-n", "sales", first, second, "-o", created.toString());
    List<JsonNode> objects = new ArrayList<>();
    try (Stream<Path> files = Files.list(created)) {
      for (Path file : files.filter(it -> it.toString().endsWith(".yaml")).toList()) {
        objects.addAll(ParsedFile.of(file.toString(), Files.readString(file)).trees());
      }
    }
    return objects;
  }

  private static List<JsonNode> rendered(String first, String second) {
    String text =
        new Cli(() -> new ProcessBuilder(Need.HELM_3.program().toString()), List.of(), Run.SHORT)
            .ok(
                "template",
                "shop",
                CHART,
                "-n",
                "sales",
                "--set=secureDefaults=true",
                "--set=withoutCluster=omit",
                first,
                second);
    return ParsedFile.of("chart", text).trees();
  }

  /** What depends neither on the labels that select the pods nor on the PVC template's name. */
  private static Map<String, Object> essentials(List<JsonNode> objects) {
    String template =
        objects.stream()
            .map(it -> it.at("/spec/volumeClaimTemplates/0"))
            .filter(JsonNode::isObject)
            .map(Json::name)
            .findFirst()
            .orElseThrow();
    Map<String, Object> parts = new TreeMap<>();
    for (JsonNode it : objects) {
      String kind = Json.text(it, "kind");
      parts.put(
          kind + " " + Json.name(it),
          switch (kind) {
            case "StatefulSet" ->
                List.of(
                    it.at("/metadata/labels"),
                    it.at("/spec/replicas"),
                    Fields.texts(it.at("/spec/template/spec/containers/0"), "command").stream()
                        .sorted()
                        .toList());
            case "NetworkPolicy" -> it.at("/spec/ingress");
            case "Service" -> it.at("/spec/ports");
            case "Certificate", "Issuer", "PrometheusRule" -> it.path("spec");
            case "PodMonitor" -> it.at("/spec/podMetricsEndpoints");
            default ->
                Json.MAPPER.readTree(
                    it.path("rules").toString().replace("\"" + template + "-", "\"TEMPLATE-"));
          });
    }
    return parts;
  }

  private static Map<String, JsonNode> compared(List<JsonNode> objects) {
    Map<String, JsonNode> parts = new TreeMap<>();
    objects.forEach(it ->
        parts.put(
            Json.text(it, "kind") + " " + Json.name(it),
            it.path(it.has("spec") ? "spec" : "rules")));
    parts
        .keySet()
        .removeIf(it ->
            !it.matches(
                "(Certificate|Issuer) .*|Service .*-external|.*-users|.*-connection|.*-active"));
    return parts;
  }
}
