package io.setkeeper.cli.create;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.authoring.files.SourceReader;
import io.setkeeper.cli.InProcess;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The option {@code --spread} of {@code create} and {@code modernize}. */
class SpreadOptionTest {
  private static final String REQUIRED =
      "/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution";
  private static final String NODE = "kubernetes.io/hostname";
  private static final String ZONE = "topology.kubernetes.io/zone";

  @TempDir private Path directory = Path.of("");

  /** Runs a command, with the directory as its last word. */
  private Run run(String command) {
    String line = command.replaceFirst("^(create|modernize)", "$1 --sidecar-image=keeper:1");
    List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
    words.add(directory.toString());
    return InProcess.run(words);
  }

  private Stream<JsonNode> all(String kind) {
    return SourceReader.objects(SourceReader.read(List.of(directory.toString())), "default")
        .items(kind)
        .map(Item::tree);
  }

  private Map<String, JsonNode> pods() {
    return all("StatefulSet").collect(Collectors.toMap(Json::name, it -> it.at(PodPaths.POD)));
  }

  private JsonNode pod(String name) {
    return pods().getOrDefault(name, Json.object());
  }

  private List<String> requiredKeys(String name) {
    return pod(name).at(REQUIRED).findValuesAsString("topologyKey");
  }

  private String text() throws IOException {
    return Files.readString(directory.resolve("statefulset.yaml"));
  }

  private void edit(String pattern, String replacement) throws IOException {
    assertThat(text()).containsPattern(pattern);
    Files.writeString(
        directory.resolve("statefulset.yaml"), text().replaceFirst(pattern, replacement));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.27", "1.28"})
  void modernizeConvertsInBothDirectionsAndOnlyOnRequest(String version) throws IOException {
    run("create shop --cert-manager --spread=required --kubernetes=%s -o".formatted(version))
        .succeeded();
    JsonNode created = pod("shop");
    String text = text();
    run("modernize --in-place").succeeded();
    assertThat(run("modernize --in-place --spread=required").succeeded().err())
        .doesNotContain("setkeeper spread");
    assertThat(text()).isEqualTo(text);

    run("modernize --in-place --spread=preferred").succeeded();
    assertThat(text())
        .contains("preferredDuring", "ScheduleAnyway")
        .doesNotContain("requiredDuring", "minDomains");

    assertThat(run("modernize --in-place --spread=required --kubernetes=" + version).err())
        .contains("setkeeper spread statefulset/shop -n default");
    assertThat(pod("shop")).isEqualTo(created);
  }

  @Test
  void minDomainsReplacesAZoneForEachMemberOnNewerKubernetes() {
    run("create shop --cert-manager --spread=required --kubernetes=1.27 -o").succeeded();
    assertThat(requiredKeys("shop")).containsExactly(NODE, ZONE);
    assertThat(pod("shop").findValues("minDomains")).isEmpty();

    run("modernize --in-place --spread=required --kubernetes=1.28").succeeded();

    assertThat(requiredKeys("shop")).containsExactly(NODE);
    assertThat(pod("shop").at("/topologySpreadConstraints/0/minDomains")).hasToString("3");
  }

  @Test
  void rulesAndCommentsOfTheUserAreKept() throws IOException {
    run("create shop --cert-manager -o").succeeded();
    edit(
        "( +)- weight: 100\n",
        "$1# Away from the cache.\n$1- {weight: 100, podAffinityTerm: {topologyKey: %s, labelSelector: {matchLabels: {app: cache}}}}\n$0"
            .formatted(NODE));
    edit("maxSkew: 1", "$0 # Reviewed.");
    JsonNode before = pod("shop");

    run("modernize --in-place --spread=required").succeeded();
    assertThat(text())
        .contains("# Away from the cache.", "{app: cache}", "maxSkew: 1 # Reviewed.")
        .contains("DoNotSchedule", "minDomains: 3")
        .containsOnlyOnce("weight: 100");

    run("modernize --in-place --spread=preferred").succeeded();
    assertThat(pod("shop")).isEqualTo(before);
  }

  @Test
  void aConstraintOfTheUserForZonesIsKeptAndReported() throws IOException {
    run("create shop --cert-manager -o").succeeded();
    edit("maxSkew: 1", "maxSkew: 2");
    JsonNode own = pod("shop").path("topologySpreadConstraints");

    assertThat(run("modernize --in-place --spread=required --kubernetes=1.27").succeeded().err())
        .contains("applies only to nodes");

    assertThat(pod("shop").path("topologySpreadConstraints")).isEqualTo(own);
    assertThat(requiredKeys("shop")).containsExactly(NODE);
  }

  @Test
  void zonesAreAddedToAConstraintOfTheUserForRacks() throws IOException {
    run("create shop --cert-manager -o").succeeded();
    edit("topologyKey: " + ZONE, "topologyKey: rack");

    run("modernize --in-place --spread=required").succeeded();

    assertThat(pod("shop").path("topologySpreadConstraints"))
        .extracting(it -> Json.text(it, "topologyKey") + " " + Json.text(it, "whenUnsatisfiable"))
        .containsExactly("rack ScheduleAnyway", ZONE + " DoNotSchedule");
  }

  @Test
  void eachPartOfAShardedClusterAvoidsOnlyItsOwnPods() {
    run("create shop --cert-manager --shards=1 --spread=required -o").succeeded();
    run("add shard -f").succeeded();

    assertThat(pods())
        .hasSize(4)
        .allSatisfy((name, pod) -> {
          assertThat(requiredKeys(name)).containsExactly(NODE);
          assertThat(pod.findValuesAsString("app.kubernetes.io/instance"))
              .containsExactly(name, name);
        });
    assertThat(all("CronJob")).singleElement().asString().doesNotContain("topologyKey");
  }

  @Test
  void withoutMinDomainsOnlyPartsOfUpToThreePodsNeedAZoneForEach() {
    run("create shop --cert-manager --shards=1 --routers=4 --spread=required --kubernetes=1.27 -o")
        .succeeded();
    run("add shard --replicas=5 -f").succeeded();

    assertThat(requiredKeys("shop-shard-0")).containsExactly(NODE, ZONE);
    assertThat(requiredKeys("shop-router")).containsExactly(NODE);
    assertThat(requiredKeys("shop-shard-1")).containsExactly(NODE);
  }

  @Test
  void withoutMinDomainsTheConfigServersOfLargerShardsStillNeedThreeZones() {
    run("create shop --cert-manager --shards=1 --replicas=5 --spread=required --kubernetes=1.27 -o")
        .succeeded();

    assertThat(requiredKeys("shop-shard-0")).containsExactly(NODE);
    assertThat(requiredKeys("shop-config")).containsExactly(NODE, ZONE);
  }

  @Test
  void anUnknownValueIsRefused() {
    Run refused = run("create shop --spread=always -o");

    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(refused.err()).contains("--spread", "preferred", "required");
  }
}
