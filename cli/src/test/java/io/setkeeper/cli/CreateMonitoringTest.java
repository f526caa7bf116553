package io.setkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.PodSelector;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.text.ParsedFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class CreateMonitoringTest {
  private static final Path CHART = Path.of("../deploy/chart/monitoring");

  private final StringWriter output = new StringWriter();
  private final Path directory;

  CreateMonitoringTest(@TempDir Path directory) {
    this.directory = directory;
  }

  /** Runs a command whose last argument is the directory. */
  private int run(String line) {
    PrintWriter out = new PrintWriter(output, true);
    return Main.run(
        Stream.concat(Stream.of(line.split(" ", -1)), Stream.of(directory.toString()))
            .toArray(String[]::new),
        out,
        out);
  }

  private int create(String options) {
    return run("create shop -n shop --sidecar-image=example.org/keeper:1 " + options + " -o");
  }

  private List<JsonNode> written(String kind) throws IOException {
    List<JsonNode> objects = new ArrayList<>();
    try (var files = Files.newDirectoryStream(directory, "*.yaml")) {
      for (Path file : files) {
        objects.addAll(ParsedFile.of(kind, Files.readString(file)).trees());
      }
    }
    return objects.stream().filter(it -> Meta.kind(it).equals(kind)).toList();
  }

  @Test
  void theAlertsAndTheDashboardAreThoseOfTheChart() throws IOException {
    assertThat(create("--monitoring --monitoring-label example.org/on=true"))
        .as("%s", output)
        .isZero();

    JsonNode rules = written("PrometheusRule").getFirst();
    String asObject =
        "apiVersion: v1\nkind: Rules\n" + Files.readString(CHART.resolve("rules.yaml"));
    assertThat(rules.at("/spec/groups"))
        .isNotEmpty()
        .isEqualTo(ParsedFile.of("rules", asObject).trees().getFirst().path("groups"));
    assertThat(rules.at("/metadata/labels"))
        .isEqualTo(Json.object().put("example.org/on", "true"))
        .isEqualTo(written("PodMonitor").getFirst().at("/metadata/labels"));
    assertThat(written("ConfigMap"))
        .map(it -> Json.text(it, "data", "setkeeper.json"))
        .contains(Files.readString(CHART.resolve("board.json")));
  }

  /** A pod that only the new policy selected would be cut off from its clients. */
  @ParameterizedTest
  @ValueSource(
      strings = {"--replicas=3", "--shards=2", "--external=db-{ordinal}.example.org:27017"})
  void everyPodIsScrapedAndKeepsItsOwnPolicy(String option) throws IOException {
    assertThat(create("--monitoring " + option)).as("%s", output).isZero();

    for (JsonNode set : written("StatefulSet")) {
      Map<String, String> labels = new StatefulSetObject(set).podLabels();
      assertThat(PodSelector.matches(written("PodMonitor").getFirst().at("/spec/selector"), labels))
          .isTrue();
      assertThat(written("NetworkPolicy"))
          .filteredOn(it -> PodSelector.policyAppliesTo(it, labels))
          .map(Json::name)
          .contains("shop-metrics", Json.name(set));
    }
    assertThat(run("check")).as("%s", output).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--monitoring-label a=b",
        "--monitoring --monitoring-label a=b,c=d",
        "--monitoring --monitoring-namespace A"
      })
  void aWrongOptionIsNamedAndNothingIsWritten(String options) {
    assertThat(create(options)).isEqualTo(2);
    assertThat(output.toString()).contains("--monitoring-");
    assertThat(directory).isEmptyDirectory();
  }
}
