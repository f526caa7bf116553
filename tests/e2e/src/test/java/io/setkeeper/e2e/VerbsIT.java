package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.setkeeper.fixture.Route;
import io.setkeeper.fixture.Seen;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.fixture.Writes;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Writer;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The tests of the {@code ./setkeeper} verbs on a set in a cluster, run as a user does. */
class VerbsIT {
  private static final List<List<String>> VERBS =
      List.of(
          List.of("status"),
          List.of("explain"),
          List.of("history"),
          List.of("uri"),
          List.of("logs", "mongo-0"),
          List.of("scale", "statefulset/mongo", "--replicas=5"),
          List.of("connect"));

  @RegisterExtension private static final TestSet set = TestSet.inNamespace("typed").build();

  private final Cli setkeeper = set.clusterCli();

  @BeforeEach
  void isWhole() {
    set.awaitWhole(3, 3);
  }

  @Test
  void statusExplainUriAndLogsDescribeTheSetAndChangeNothing() {
    TestSet.patiently("status says that it is healthy")
        .until(() -> setkeeper.run("status").exitCode() == 0);
    Seen before = set.awaitWhole(3, 3);

    Map<?, ?> status = Serialization.unmarshal(setkeeper.ok("status", "-o", "json"), Map.class);
    assertThat(status.get("set")).isEqualTo("rs0");
    assertThat(status.get("healthy")).isEqualTo(true);
    assertThat(status.get("primary")).isEqualTo(before.self());
    assertThat(status.get("members")).asInstanceOf(InstanceOfAssertFactories.LIST).hasSize(3);
    assertThat(setkeeper.ok("explain"))
        .contains("Nothing to do", "Config: unchanged.", "Nothing was changed.");
    assertThat(setkeeper.ok("uri"))
        .startsWith("mongodb://")
        .contains(before.members().stream().map(Seen.Member::host).toList())
        .endsWith("/?replicaSet=rs0");
    assertThat(setkeeper.ok("logs", "mongo-0", "-c", "mongo-sidecar")).contains("mongo-0");
    assertThat(set.awaitWhole(3, 3).version()).isEqualTo(before.version());
  }

  @Test
  void thePageListsTheSetAndKnowsTheSyncSourcesOfItsMembers() {
    try (Background ui = Background.start(setkeeper.builder("ui"))) {
      String api =
          TestSet.patiently("the page's address").until(ui::out, it -> it.endsWith("/\n")).strip()
              + "api/";

      TestSet.patiently("a healthy row")
          .untilAsserted(
              () -> {
                JsonNode sets = get(api + "sets");
                // The volumes are on this machine's disk, which may be nearly full.
                boolean isFull =
                    sets.findValuesAsString("reason").stream()
                        .anyMatch(it -> it.startsWith("the disk of mongo-"));
                assertThat(sets.findValuesAsString("condition"))
                    .containsExactly(isFull ? "problem" : "healthy");
              });
      TestSet.patiently("two sync sources")
          .untilAsserted(
              () ->
                  assertThat(
                          get(api + "set?name=mongo&namespace=" + set.namespace())
                              .findValuesAsString("syncSource"))
                      .hasSize(2)
                      .contains(set.primary()));
    }
  }

  private static JsonNode get(String address) throws IOException {
    try (InputStream body = URI.create(address).toURL().openStream()) {
      return JsonMapper.shared().readTree(body);
    }
  }

  /**
   * On a busy machine, a mongod answers its sidecar too late. So the history may have gaps, and may
   * lack the moment without a primary.
   */
  @Test
  void historyTellsWhyThePrimaryHasChanged() {
    String former = set.primary();
    set.kill(former, "mongo");

    TestSet.patiently("the failover in the history")
        .untilAsserted(
            () ->
                assertThat(setkeeper.ok("history", "--since", "1h"))
                    .contains(
                        former + "  mongod ended: it was killed (SIGKILL)",
                        former + "  Unavailable for")
                    .containsPattern("(?s)Elected primary.*Elected primary")
                    .doesNotContain("so far"));
  }

  @Test
  @Tag("long")
  void aDriverAtTheProxiesLosesNothingWhileThePrimaryIsDeletedAndTheSetIsScaled() throws Exception {
    try (Writer writer = Route.throughConnect(set).startWriter("proxies")) {
      set.deleteAndAwaitAnew(set.primary());
      writer.awaitMore(20);
      scale(5);
      writer.awaitMore(20);
      scale(3);
      writer.awaitMore(20);
      Writes.assertNoneLost("at the proxies, the primary's pod deleted, 3 to 5 to 3", writer);
    }
    TestSet.patiently("three pods").until(() -> set.pods().size() == 3);
  }

  private void scale(int replicas) {
    assertThat(setkeeper.ok("scale", "statefulset/mongo", "--replicas=" + replicas))
        .contains("scaled");
    set.awaitWhole(replicas, replicas);
  }

  @Test
  @Tag("cluster")
  @ClusterNeeds(ClusterNeeds.Thing.KUBECTL)
  @Tag("long")
  void itIsAPluginOfKubectl(@TempDir Path bin) throws IOException {
    Path link = bin.resolve("kubectl-setkeeper");
    Files.createSymbolicLink(link, set.target().checkout().resolve("setkeeper"));
    Map<String, String> path = Map.of("PATH", bin + File.pathSeparator + System.getenv("PATH"));
    try {
      assertThat(set.kubectl().with(path).ok("setkeeper", "uri")).isEqualTo(setkeeper.ok("uri"));
    } finally {
      // JUnit warns about links that point outside its folder.
      Files.delete(link);
    }
  }

  @Test
  @Tag("long")
  void anotherNamespaceIsRefusedByEveryVerb() {
    for (List<String> verb : VERBS) {
      refused(Target.cli(set.target().kubeconfig(), "nowhere").run(verb), "nowhere");
    }
  }

  @Test
  @Tag("cluster")
  @ClusterNeeds(ClusterNeeds.Thing.RIGHTS)
  @Tag("long")
  void aUserWithoutRightsSeesWhichAreMissingAndNothingIsChanged(@TempDir Path folder)
      throws IOException {
    Cli stranger = Target.cli(Stranger.kubeconfig(set, folder), set.namespace());
    for (List<String> verb : VERBS) {
      refused(stranger.run(verb), "Not allowed", Stranger.account(set));
    }
    assertThat(set.statefulSet().get().getSpec().getReplicas()).isEqualTo(3);
  }

  /** Checks that a command printed a single message that names the problem and the remedy. */
  private static void refused(Run result, String... words) {
    assertThat(result.exitCode()).as(result.err()).isEqualTo(2);
    assertThat(result.out()).isEmpty();
    assertThat(result.err()).contains(words).doesNotContain("\tat ");
    assertThat(result.err().lines()).hasSizeLessThanOrEqualTo(3);
  }
}
