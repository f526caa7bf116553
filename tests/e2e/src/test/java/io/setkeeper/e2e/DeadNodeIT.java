package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Writer;
import java.nio.file.Path;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * The primary's node loses power while a client writes. The set goes on, gets its third member back
 * by the command that {@code status} gives, and takes no harm when the node returns.
 */
@Tag("cluster")
@ClusterNeeds({ClusterNeeds.Thing.WORKERS, ClusterNeeds.Thing.MONGOD})
@Order(0)
@ResourceLock(Nodes.LOCK)
@ResourceLock(StoragePool.LOCK)
class DeadNodeIT {
  /** What mongod logs when it has no data, and copies that of another member. */
  private static final String INITIAL_SYNC = "Starting initial sync attempt";

  /** What a person does about a pod on a dead node. */
  @FunctionalInterface
  private interface Repair {
    void of(String pod, String node);
  }

  @AfterAll
  static void endTheNodes() {
    Nodes.down();
  }

  @Test
  @ClusterNeeds(ClusterNeeds.Thing.STORAGE)
  void onGlusterfsTheMemberStartsOnAnotherNodeWithItsData(@TempDir Path folder) throws Exception {
    try (Nodes nodes = Nodes.up();
        StoragePool pool = StoragePool.start(Target.fromProperties(), folder)) {
      String url = pool.url().orElseThrow();
      try (TestSet set =
          Recipe.onGlusterfs("dead-gluster", folder, url, StoragePool.PLUGIN, Nodes::place)) {
        String log =
            thePrimarysNodeDies(
                "the primary's node is switched off, on GlusterFS",
                nodes,
                set,
                (pod, node) -> {
                  isAdvised(
                      set,
                      "kubectl taint node " + node + " node.kubernetes.io/out-of-service",
                      node);
                  nodes.takeOutOfService(node);
                });
        assertThat(log).doesNotContain(INITIAL_SYNC);
        GlusterIT.haveMachinesOfTheirOwn(pool, set);
      }
      TestSet.patiently("no volume is left").until(() -> pool.volumes().isEmpty());
    }
  }

  @Test
  void withALocalVolumeReplaceGivesTheMemberANewOneOnAnotherNode(@TempDir Path folder)
      throws Exception {
    try (Nodes nodes = Nodes.up();
        TestSet set = Recipe.applied("dead-local", folder, Nodes::place)) {
      String log =
          thePrimarysNodeDies(
              "the primary's node is switched off, with local volumes",
              nodes,
              set,
              (pod, node) -> {
                isAdvised(set, "setkeeper replace pod/" + pod, node);
                Setkeeper.of(set).run("replace", "pod/" + pod).succeeded();
              });
      assertThat(log).contains(INITIAL_SYNC);
    }
  }

  /** Plays the story. Returns the log of the mongod that took the dead one's place. */
  private static String thePrimarysNodeDies(String story, Nodes nodes, TestSet set, Repair repair)
      throws Exception {
    set.awaitWhole(3, 3);
    set.awaitReady(3);
    assertThat(set.pods()).map(nodes::nodeOf).containsExactlyInAnyOrderElementsOf(nodes.names());
    TestSet.patiently("the settings for a quick failover")
        .untilAsserted(
            () ->
                assertThat(settings(set))
                    .containsEntry("electionTimeoutMillis", 4000)
                    .containsEntry("heartbeatIntervalMillis", 200)
                    .containsEntry("heartbeatTimeoutSecs", 1));

    try (Writer writer = withShortTimeouts(Route.inside(set)).startWriter("dead-node")) {
      String primary = set.primary();
      String dead = nodes.nodeOf(set.pod(primary));
      nodes.switchOff(dead);
      writer.awaitMore(20);

      repair.of(primary, dead);
      TestSet.patiently(primary + " on another node")
          .until(() -> set.findPod(primary).filter(pod -> runsBeside(pod, dead)).isPresent());
      Seen repaired = set.awaitWhole(3, 3);
      set.awaitReady(3);
      List<String> pods = set.uids();

      nodes.switchOn(dead);
      nodes.putInService(dead);
      writer.awaitMore(50);
      Setkeeper.awaitHealthy(Setkeeper.of(set));
      assertThat(set.awaitWhole(3, 3).setId()).isEqualTo(repaired.setId());
      assertThat(set.uids()).isEqualTo(pods);
      assertThat(Setkeeper.of(set).ok("history"))
          .contains(
              "No primary for",
              primary + "  Away for",
              primary + "  Node failed: its node " + dead);

      Writer.Result result = writer.finish();
      Figures.print(story, result);
      assertThat(result.missing()).isEmpty();
      return set.client().pods().resource(set.pod(primary)).inContainer("mongo").getLog();
    }
  }

  private static Document settings(TestSet set) {
    return set.mongods()
        .run(set.pod(set.primary()), new Document("replSetGetConfig", 1))
        .getEmbedded(List.of("config", "settings"), new Document());
  }

  private static boolean runsBeside(Pod pod, String node) {
    return pod.getStatus().getPhase().equals("Running")
        && !pod.getSpec().getNodeName().equals(node);
  }

  /** Waits until {@code status}, {@code explain} and an Event name the node and the command. */
  private static void isAdvised(TestSet set, String command, String node) {
    TestSet.patiently("Kubernetes misses " + node)
        .until(
            () ->
                set.client().nodes().withName(node).get().getSpec().getTaints().stream()
                    .anyMatch(taint -> taint.getKey().equals("node.kubernetes.io/unreachable")));
    Cli setkeeper = Setkeeper.of(set);
    for (String verb : List.of("status", "explain")) {
      TestSet.patiently("the advice of " + verb)
          .untilAsserted(
              () ->
                  assertThat(setkeeper.run(verb).out())
                      .containsIgnoringWhitespaces(
                          "node " + node + " has not been ready since", command));
    }
    TestSet.patiently("an Event about " + node)
        .untilAsserted(
            () ->
                assertThat(
                        set.client().v1().events().inNamespace(set.namespace()).list().getItems())
                    .filteredOn(event -> "NodeDead".equals(event.getReason()))
                    .anySatisfy(event -> assertThat(event.getMessage()).contains(node, command)));
  }

  /** Without time-outs, a client waits for a silent machine as long as its kernel does. */
  private static Route withShortTimeouts(Route route) {
    return new Route(
        route.uri() + "&connectTimeoutMS=2000&socketTimeoutMS=2000",
        route.launcher(),
        route.options(),
        route.proxies());
  }
}
