package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.setkeeper.fixture.TestSet;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The tests of troubles that must not cause an election. A client writes during each. */
@Tag("long")
@Tag("cluster")
@Isolated("another test's load could cause an election")
@ResourceLock(Nodes.LOCK)
@ClusterNeeds({ClusterNeeds.Thing.WORKERS, ClusterNeeds.Thing.MONGOD})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BusyNodeIT {
  /** Several election time-outs, even at MongoDB's default. */
  private static final Duration TROUBLE = Duration.ofSeconds(30);

  /** Longer than Kubernetes waits before it calls a node not ready. */
  private static final Duration UNTIL_NOT_READY = Duration.ofSeconds(70);

  private Nodes nodes;
  private TestSet set;

  @BeforeAll
  void apply() {
    nodes = Nodes.up();
    set = TestSet.inNamespace("busy-node").changing(Nodes::place).start();
  }

  @BeforeEach
  void isWholeOnThreeNodes() {
    set.awaitConverged();
    assertThat(set.pods().stream().map(nodes::nodeOf)).doesNotHaveDuplicates();
  }

  @AfterAll
  void end() {
    try (Nodes _ = nodes) {
      set.close();
    }
  }

  @Test
  void aPrimaryThatStandsStillForTwoSecondsStaysPrimary() throws Exception {
    ContainerProcess mongod = ContainerProcess.of(primary(), "mongo");
    nobodyIsElected(
        "pauses of 2 s",
        () -> {
          for (int i = 0; i < 8; i++) {
            mongod.pause(Duration.ofSeconds(2));
            // Each pause begins at another time after a heartbeat.
            Thread.sleep(3000 + 170L * i);
          }
        });
  }

  @Test
  void aSecondaryWhoseNodeIsCutOffCausesNoElection() throws Exception {
    nobodyIsElected("a secondary is cut off", () -> cut(secondary(), Nodes.Cut.ALL, TROUBLE));
  }

  @Test
  void aPrimaryWhoseNodeLosesTheApiServerStaysPrimary() throws Exception {
    nobodyIsElected(
        "the primary's node without the API server",
        () -> cut(primary(), Nodes.Cut.API_SERVER, UNTIL_NOT_READY));
  }

  @Test
  void aSecondaryWhoseNodeLosesTheApiServerCausesNoElection() throws Exception {
    nobodyIsElected(
        "a secondary's node without the API server",
        () -> cut(secondary(), Nodes.Cut.API_SERVER, TROUBLE));
  }

  private void cut(Pod pod, Nodes.Cut cut, Duration time) throws InterruptedException {
    String node = nodes.nodeOf(pod);
    try {
      nodes.cut(node, cut);
      Thread.sleep(time);
    } finally {
      nodes.heal(node);
    }
  }

  private Pod primary() {
    return set.pod(set.primary());
  }

  private Pod secondary() {
    String primary = set.primary();
    return set.pod(
        Stream.of("mongo-0", "mongo-1")
            .filter(pod -> !pod.equals(primary))
            .findFirst()
            .orElseThrow());
  }

  private void nobodyIsElected(String name, Scenario trouble) throws Exception {
    Map<String, Long> before = set.terms();
    Scenario.underAWriter(
        set,
        name,
        () -> {
          trouble.run();
          set.awaitWhole(3, 3);
          assertThat(set.terms()).as("the members' terms").isEqualTo(before);
        });
  }
}
