package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.setkeeper.fixture.Seen;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Printed;
import io.setkeeper.testkit.Run;
import java.util.List;
import org.bson.Document;

/**
 * A power failure of the node that runs the primary of three members.
 *
 * @param pod the name of the primary's pod
 */
record NodeFailure(Nodes nodes, TestSet set, String pod, String node) {
  /** What mongod logs when it has no data, and copies that of another member. */
  static final String INITIAL_SYNC = "Starting initial sync attempt";

  /** Waits until the set is prepared for a quick failover, and switches the node off. */
  static NodeFailure ofThePrimary(Nodes nodes, TestSet set) {
    awaitQuickFailover(nodes, set);
    String primary = set.primary();
    String node = nodes.nodeOf(set.pod(primary));
    nodes.switchOff(node);
    return new NodeFailure(nodes, set, primary, node);
  }

  /** Waits until a set with a member on each node has the settings for a quick failover. */
  static void awaitQuickFailover(Nodes nodes, TestSet set) {
    assertThat(set.pods()).map(nodes::nodeOf).containsExactlyInAnyOrderElementsOf(nodes.names());
    TestSet.patiently("the settings for a quick failover")
        .untilAsserted(() ->
            assertThat(settings(set))
                .containsEntry("electionTimeoutMillis", 4000)
                .containsEntry("heartbeatIntervalMillis", 200)
                .containsEntry("heartbeatTimeoutSecs", 1));
  }

  private static Document settings(TestSet set) {
    return set.runOnPrimary(new Document("replSetGetConfig", 1))
        .getEmbedded(List.of("config", "settings"), new Document());
  }

  /**
   * Waits until {@code status}, {@code explain} and an Event name the node and a command.
   *
   * @param start the first words of the command
   * @return the command as {@code status} prints it
   */
  String advice(String start) {
    TestSet.patiently("Kubernetes misses " + node)
        .until(() ->
            set.client().nodes().withName(node).get().getSpec().getTaints().stream()
                .anyMatch(taint -> taint.getKey().equals("node.kubernetes.io/unreachable")));
    TestSet.patiently("an Event about " + node)
        .untilAsserted(() ->
            assertThat(set.events())
                .filteredOn(event -> "NodeDead".equals(event.getReason()))
                .anySatisfy(event -> assertThat(event.getMessage()).contains(node, start)));
    var _ = awaitAdviceOf("explain", start);
    return Printed.command(awaitAdviceOf("status", start), start);
  }

  private String awaitAdviceOf(String command, String start) {
    return TestSet.patiently("the advice of " + command)
        .until(
            () -> setkeeper(command).out(),
            said ->
                said.contains(start)
                    && said.replaceAll("\\s+", " ")
                        .contains("node " + node + " has not been ready since"));
  }

  /**
   * Waits until the member runs on another node, and checks that the return of the dead node does
   * no harm.
   *
   * @return the log of the member's new mongod
   */
  String isSurvived() {
    TestSet.patiently(pod + " on another node")
        .until(() -> set.findPod(pod).filter(this::runsElsewhere).isPresent());
    Seen repaired = set.awaitConverged();
    List<String> pods = set.uids();

    nodes.switchOn(node);
    nodes.putInService(node);

    Status.pollUntilHealthy(set.clusterCli());
    assertThat(set.awaitWhole(3, 3).setId()).isEqualTo(repaired.setId());
    assertThat(set.uids()).isEqualTo(pods);
    assertThat(setkeeper("history").succeeded().out().replaceAll(" {2,}", "  "))
        .contains(
            "No primary for", pod + "  Unavailable for", pod + "  Node failed: its node " + node);
    return set.log(pod, "mongo");
  }

  private boolean runsElsewhere(Pod member) {
    return member.getStatus().getPhase().equals("Running")
        && !member.getSpec().getNodeName().equals(node);
  }

  private Run setkeeper(String command) {
    return set.clusterCli().run(command, "statefulset/" + set.name());
  }
}
