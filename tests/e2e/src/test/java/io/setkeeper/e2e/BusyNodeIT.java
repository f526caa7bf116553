package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoException;
import io.fabric8.kubernetes.api.model.Pod;
import io.setkeeper.testkit.Background;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The tests of troubles that must not cause an election. A client writes during each. */
@Tag("long")
@Tag("cluster")
@Isolated("it keeps all cores busy")
@ResourceLock(Nodes.LOCK)
@ClusterNeeds({ClusterNeeds.Thing.WORKERS, ClusterNeeds.Thing.MONGOD})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BusyNodeIT {
  private static final long BUSY_MINUTES =
      Long.parseLong(System.getProperty("e2e.busyMinutes", "1"));

  /** Several election time-outs, even at MongoDB's default. */
  private static final Duration TROUBLE = Duration.ofSeconds(30);

  /** Longer than Kubernetes waits before it calls a node not ready. */
  private static final Duration UNTIL_NOT_READY = Duration.ofSeconds(70);

  private static final int SLOW_WRITES_PER_SECOND = 5;

  private Nodes nodes;
  private TestSet set;

  @BeforeAll
  void apply(@TempDir Path folder) throws IOException {
    nodes = Nodes.up();
    set = Recipe.applied("busy-node", folder, Nodes::place);
  }

  @BeforeEach
  void isWholeOnThreeNodes() {
    set.awaitWhole(3, 3);
    set.awaitReady(3);
    assertThat(set.pods().stream().map(nodes::nodeOf)).doesNotHaveDuplicates();
  }

  @AfterAll
  void end() {
    try {
      set.close();
    } finally {
      nodes.close();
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
  void twoBusyLoopsForEachCoreCauseNoElection() throws Exception {
    nobodyIsElected(
        "busy loops",
        () -> {
          List<Background> loops = new ArrayList<>();
          try {
            while (loops.size() < 2 * Runtime.getRuntime().availableProcessors()) {
              // A loop also ends if this JVM is killed.
              loops.add(
                  Background.start(
                      new ProcessBuilder("sh", "-c", "while [ -e /proc/$PPID ]; do :; done")));
            }
            for (long minute = 1; minute <= BUSY_MINUTES; minute++) {
              Thread.sleep(Duration.ofMinutes(1));
              System.out.printf("Busy loops: %d of %d min%n", minute, BUSY_MINUTES);
            }
            assertThat(loops).allMatch(loop -> loop.process().isAlive());
          } finally {
            loops.forEach(Background::close);
          }
        });
  }

  @Test
  void aPrimaryWithASlowDiskStaysPrimary() throws Exception {
    ContainerProcess mongod = ContainerProcess.of(primary(), "mongo");
    nobodyIsElected(
        "a slow disk",
        () -> {
          try {
            mongod.limitWrites(SLOW_WRITES_PER_SECOND);
            long before = mongod.writes();
            Thread.sleep(TROUBLE);
            assertThat(mongod.writes()).as("writes that met the limit").isGreaterThan(before);
          } finally {
            mongod.unlimitWrites();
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

  /** A term never goes back, so it shows every election afterwards, even one that nobody won. */
  private void nobodyIsElected(String name, Story trouble) throws Exception {
    Map<String, Long> before = terms();
    Story.underAWriter(
        set,
        name,
        () -> {
          trouble.play();
          set.awaitWhole(3, 3);
          assertThat(terms()).as("the members' terms").isEqualTo(before);
        });
  }

  private Map<String, Long> terms() {
    Map<String, Long> terms = new TreeMap<>();
    for (Pod pod : set.pods()) {
      String name = pod.getMetadata().getName();
      terms.put(
          name,
          TestSet.patiently("the term of " + name)
              .ignoreExceptionsInstanceOf(MongoException.class)
              .until(() -> term(pod), term -> term > 0));
    }
    return terms;
  }

  /** Uses a new port-forward, because one from before a cut may hang. */
  private long term(Pod pod) {
    try (Mongods mongods = new Mongods(set.client(), set.login())) {
      return Mongods.number(mongods.run(pod, new Document("replSetGetStatus", 1)), "term");
    }
  }
}
