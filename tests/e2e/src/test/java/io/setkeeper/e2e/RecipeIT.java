package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.setkeeper.fixture.Seen;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.fixture.Writes;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Printed;
import io.setkeeper.testkit.Writer;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The tests of the recipe's set of three members. The set is formed once. The CLI describes it, and
 * its pods are deleted, restarted and wiped while a client writes.
 */
@Order(2)
class RecipeIT {
  // The preStop hook may wait for this time less 20 s. That must be longer than an old kubelet
  // needs for a pod.
  @RegisterExtension
  private static final TestSet set =
      TestSet.inNamespace("recipe")
          .changingPod(it -> it.setTerminationGracePeriodSeconds(180L))
          .build();

  @BeforeEach
  void isWhole() {
    set.awaitConverged();
  }

  @Test
  @Tag("releases")
  void threePodsAreThreeVotersUnderTheirStableNames() {
    Seen now = set.awaitWhole(3, 3);
    assertThat(now.members())
        .extracting(Seen.Member::host)
        .allMatch(
            host -> host.matches("mongo-[0-2]\\.mongo\\.recipe\\.svc\\.cluster\\.local:27017"));
    assertThat(set.ids()).isEqualTo(Map.of("mongo-0", 0, "mongo-1", 1, "mongo-2", 2));
  }

  @Test
  void thePrimarysPodBearsTheLabelThatServicesSelect() {
    String primary = set.primary();
    TestSet.patiently("the label on " + primary)
        .untilAsserted(() ->
            assertThat(set.pods().stream().filter(RecipeIT::isLabelledPrimary))
                .extracting(pod -> pod.getMetadata().getName())
                .containsExactly(set.primary()));
  }

  @Test
  void statusExplainUriAndLogsDescribeTheSetAndChangeNothing() {
    Cli setkeeper = set.clusterCli();
    TestSet.patiently("status says that it is healthy")
        .until(() -> setkeeper.run("status").exitCode() == 0);
    JsonNode status = Status.pollUntilHealthy(setkeeper);
    Seen before = set.awaitWhole(3, 3);

    assertThat(status.path("set").asString()).isEqualTo("rs0");
    assertThat(status.path("members").valueStream().map(m -> m.path("state").asString()))
        .containsExactlyInAnyOrder("PRIMARY", "SECONDARY", "SECONDARY");
    assertThat(status.path("primary").asString()).isEqualTo(before.self());
    assertThat(status.path("keeper").path("writer")).isEqualTo(status.path("primary"));
    assertThat(setkeeper.ok("explain"))
        .contains("Nothing to do", "Config: unchanged.", "Nothing was changed.");
    assertThat(List.of(setkeeper.ok("uri"), set.cli().ok("uri", "--internal")))
        .containsOnly(
            before.members().stream()
                .map(Seen.Member::host)
                .sorted()
                .collect(Collectors.joining(",", "mongodb://", "/?replicaSet=rs0")));
    assertThat(setkeeper.ok("logs", "mongo-0", "-c", "mongo-sidecar")).contains("mongo-0");
    assertThat(set.awaitWhole(3, 3).version()).isEqualTo(before.version());
  }

  /** The tests' mongods are older than any safe patch. */
  @Test
  @Tag("cluster")
  @ClusterNeeds({ClusterNeeds.Thing.MONGOD, ClusterNeeds.Thing.KUBECTL})
  void statusNamesTheUnsafeVersionOfMongodUntilThePrintedCommandAcknowledgesIt() {
    Cli setkeeper = set.clusterCli();
    String warned = setkeeper.ok("status", "--wait");
    assertThat(warned).contains("is vulnerable", "CVE-2026-118383", "setkeeper upgrade --to");

    String annotate = Printed.command(warned, "kubectl annotate", "acknowledged");
    set.kubectl().ok(annotate.substring("kubectl ".length()).split(" ", -1));

    assertThat(setkeeper.ok("status", "--wait")).contains("MongoDB ").doesNotContain("CVE-");
  }

  @Test
  @Tag("cluster")
  @ClusterNeeds({ClusterNeeds.Thing.PERMISSIONS, ClusterNeeds.Thing.KUBECTL})
  void theDocumentedRoleOfAViewerIsEnoughForTheStatusAndTheHistory() throws IOException {
    Cli viewer = Stranger.withRoles(set, "viewer");

    TestSet.patiently("the viewer's status")
        .untilAsserted(() ->
            assertThat(viewer.ok("status"))
                .contains(
                    "rs0 is healthy: 3 members, 3 votes, primary " + set.primary(),
                    "last reported"));
    viewer.ok("history");
  }

  @Test
  void theWebUiListsTheSetAndKnowsTheSyncSourcesOfItsMembers() {
    try (Background ui = Background.start(set.clusterCli().builder("ui"))) {
      String api =
          TestSet.patiently("the web UI's address").until(ui::out, it -> it.endsWith("/\n")).strip()
              + "api/";

      TestSet.patiently("a healthy row")
          .untilAsserted(() -> {
            JsonNode sets = get(api + "sets");
            // The volumes are on this machine's disk, which may be nearly full.
            boolean isFull =
                sets.findValuesAsString("reason").stream()
                    .anyMatch(it -> it.startsWith("the disk of mongo-"));
            assertThat(sets.findValuesAsString("condition"))
                .containsExactly(isFull ? "warning" : "healthy");
          });
      TestSet.patiently("two sync sources")
          .untilAsserted(() ->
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
    // The first election may not be in the history yet.
    long elections = Math.max(1, elections(history()));
    set.kill(former, "mongo");

    TestSet.patiently("the failover in the history")
        .untilAsserted(() -> {
          String history = history();
          assertThat(elections(history)).as(history).isGreaterThan(elections);
          assertThat(history)
              .contains(
                  former + "  mongod ended: it was killed (SIGKILL)", former + "  Unavailable for")
              .doesNotContain("so far");
        });
  }

  private static String history() {
    return set.clusterCli().ok("history", "--since", "1h");
  }

  private static long elections(String history) {
    return history.lines().filter(line -> line.contains("Elected primary")).count();
  }

  @Test
  @Tag("releases")
  void aDeletedPrimaryComesBackAndNoWriteIsLost() throws Exception {
    String primary = set.primary();
    Map<String, Integer> ids = set.ids();
    String uid = set.pod(primary).getMetadata().getUid();

    Writer.Result result =
        underWrites(
            "deleted",
            () -> {
              set.cli().ok("delete", "pod/" + primary);
              awaitAllRecreated(List.of(uid));
            });
    Writes.printFigures("the primary's pod deleted", result);
    assertThat(result.missing()).isEmpty();
    assertThat(set.ids()).isEqualTo(ids);
  }

  /** {@link NodeIT} also cordons the node, for which it must run alone. */
  @Test
  @Tag("cluster")
  void theBudgetAllowsOneEvictionAndNoWriteFails() throws Exception {
    Scenario.underAWriter(
        set,
        "an eviction",
        () -> {
          List<Pod> pods = set.pods();
          TestSet.patiently("the first eviction").until(() -> set.evict(pods.getFirst()));
          assertThat(pods.subList(1, 3)).noneMatch(set::evict);
          awaitAllRecreated(List.of(pods.getFirst().getMetadata().getUid()));
        });
  }

  @Test
  @Tag("long")
  void podsThatAreAllDeletedAtOnceComeBackAsTheSetThatTheyWere() throws Exception {
    Seen before = set.awaitWhole(3, 3);
    List<String> uids = set.uids();
    Scenario.underAWriter(
        set,
        "all pods deleted at once",
        () -> {
          set.pods().forEach(pod -> set.delete(pod.getMetadata().getName()));
          awaitAllRecreated(uids);
        });
    assertThat(set.awaitWhole(3, 3).setId()).isEqualTo(before.setId());
  }

  @Test
  @Tag("long")
  @Tag("releases")
  void aRollingRestartFailsNoRetryableWrite() throws Exception {
    List<String> uids = set.uids();
    Scenario.underAWriter(
        set,
        "a rolling restart",
        () -> {
          set.statefulSet().rolling().restart();
          awaitAllRecreated(uids);
        });
  }

  /**
   * Checks the preStop hook: a deleted member keeps running while the others need it for a
   * majority. That member must have the higher ordinal, because a StatefulSet with ordered pods
   * does not create a pod above one that is terminating.
   */
  @Test
  @Tag("long")
  void aSecondaryThatIsDeletedWhileAnotherIsDownContinuesUntilItIsNoLongerNeeded()
      throws Exception {
    Seen before = set.awaitWhole(3, 3);
    List<Pod> secondaries =
        set.pods().stream()
            .filter(pod -> !pod.getMetadata().getName().equals(before.self()))
            .toList();
    Pod unavailable = secondaries.getFirst();
    Pod needed = secondaries.getLast();
    List<String> uids = secondaries.stream().map(pod -> pod.getMetadata().getUid()).toList();
    Scenario.underAWriter(
        set,
        "two secondaries deleted",
        () -> {
          // Otherwise its successor could answer again between two checks.
          setFinalizers(unavailable, "[\"test.setkeeper.io/hold\"]");
          try {
            set.delete(unavailable.getMetadata().getName());
            TestSet.patiently("its mongod no longer answers")
                .until(() -> set.mongods().ask(unavailable).isEmpty());
            set.delete(needed.getMetadata().getName());
          } finally {
            setFinalizers(unavailable, "null");
          }
          keepsRunningUntilBack(needed, unavailable);
          awaitAllRecreated(uids);
        });
    assertThat(set.primary()).isEqualTo(before.self());
  }

  private static void setFinalizers(Pod pod, String json) {
    set.client()
        .pods()
        .inNamespace(set.namespace())
        .withName(pod.getMetadata().getName())
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\": {\"finalizers\": %s}}".formatted(json));
  }

  /**
   * Waits until the first pod is back. A single missing answer proves nothing, because the API
   * server may be busy.
   */
  private void keepsRunningUntilBack(Pod needed, Pod unavailable) {
    AtomicInteger silences = new AtomicInteger();
    AtomicBoolean back = new AtomicBoolean();
    TestSet.patiently("one is back, or the other has ended too")
        .until(() -> {
          back.set(isBack(unavailable));
          boolean answers = set.mongods().ask(needed).isPresent();
          silences.set(answers ? 0 : silences.get() + 1);
          return back.get() || silences.get() > 2;
        });
    assertThat(back).as("the one that was deleted first is back before the other ends").isTrue();
  }

  private boolean isBack(Pod pod) {
    return set.findPod(pod.getMetadata().getName())
        .filter(now -> !now.getMetadata().getUid().equals(pod.getMetadata().getUid()))
        .flatMap(set.mongods()::ask)
        .isPresent();
  }

  @Test
  @Tag("long")
  void aMemberWhoseVolumeIsGoneRunsAnInitialSyncAndKeepsItsId() throws Exception {
    String wiped = set.primary().equals("mongo-2") ? "mongo-1" : "mongo-2";
    Map<String, Integer> ids = set.ids();
    Writer.Result result =
        underWrites(
            "wiped",
            () -> {
              set.deletePvcsOf(wiped);
              set.deleteAndAwaitRecreation(wiped);
            });
    assertThat(result.missing()).isEmpty();
    assertThat(set.ids()).isEqualTo(ids);
  }

  private void awaitAllRecreated(List<String> before) {
    TestSet.patiently("every pod anew")
        .until(() -> {
          List<String> now = set.uids();
          return now.size() == 3 && now.stream().noneMatch(before::contains);
        });
    set.awaitWhole(3, 3);
  }

  private Writer.Result underWrites(String collection, Runnable what) throws Exception {
    try (Writer writer = set.startWriter(collection)) {
      what.run();
      writer.awaitMore(20);
      return writer.finish();
    }
  }

  private static boolean isLabelledPrimary(Pod pod) {
    return "primary".equals(pod.getMetadata().getLabels().get("setkeeper.io/role"));
  }
}
