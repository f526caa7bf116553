package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.e2e.history.Anomaly;
import io.setkeeper.e2e.history.Checker;
import io.setkeeper.e2e.history.Event.Write;
import io.setkeeper.e2e.history.History;
import io.setkeeper.e2e.history.Schedule;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Checkout;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The tests of what clients see while nodes die, links break, pods go and the set scales. */
@Tag("long")
@Tag("cluster")
@ResourceLock(Nodes.LOCK)
@ClusterNeeds({ClusterNeeds.Thing.WORKERS, ClusterNeeds.Thing.MONGOD})
class HistoryIT {
  private static final long SEED = Long.parseLong(System.getProperty("e2e.historySeed", "1"));
  private static final Duration LENGTH =
      Duration.ofMinutes(Long.parseLong(System.getProperty("e2e.historyMinutes", "3")));
  private static final int MOST_CUTS = 5;

  /** What happens to a set, and what must be true of the history. */
  @FunctionalInterface
  private interface Trial {
    void run(Nodes nodes, TestSet set, Recording recording) throws InterruptedException;
  }

  @Test
  void withMajorityConcernsNoWriteIsLostOrAppliedTwiceAndNoReadIsTakenBack() {
    withClients(
        "majority",
        (nodes, set, recording) -> {
          Schedule schedule = new Schedule(SEED);
          Faults faults = new Faults(nodes, set, recording);
          Instant start = Instant.now();
          Duration played;
          do {
            faults.run(schedule.next());
            played = Duration.between(start, Instant.now());
            System.out.printf(
                "History: %d of %d s: %s%n",
                played.toSeconds(), LENGTH.toSeconds(), recording.history().summary());
          } while (played.compareTo(LENGTH) < 0);

          History history = recording.finish();
          List<Anomaly> anomalies = judge("w: majority", history);
          assertThat(anomalies.stream().limit(20)).as("%d anomalies", anomalies.size()).isEmpty();
          assertThat(history.gaps()).as("what the run lacks").isEmpty();
        });
  }

  @Test
  void withW1TheCheckerFindsEveryWriteThatAPrimaryAcknowledgedWhileItWasCutOff() {
    withClients(
        "1",
        (nodes, set, recording) -> {
          assertThat(set.pods().stream().map(nodes::nodeOf)).doesNotHaveDuplicates();
          List<Long> doomed = List.of();
          // On a busy machine, the primary may step down before a client has written again.
          for (int cuts = 0; doomed.isEmpty() && cuts < MOST_CUTS; cuts++) {
            doomed = cutOffThePrimary(nodes, set, recording);
          }
          assertThat(doomed).as("the writes to a primary that was cut off").isNotEmpty();

          assertThat(judge("w: 1", recording.finish()))
              .filteredOn(anomaly -> anomaly.kind() == Anomaly.Kind.LOST)
              .extracting(Anomaly::number)
              .containsAll(doomed);
        });
  }

  /**
   * Returns the numbers of the writes that must be rolled back. They started after the cut, so no
   * other member has them. The cut lasts until a new primary has written in a later term.
   */
  private static List<Long> cutOffThePrimary(Nodes nodes, TestSet set, Recording recording) {
    String primary = set.primary();
    String node = nodes.nodeOf(set.pod(primary));
    nodes.cut(node, Nodes.Cut.NODES);
    long cut = recording.fault("%s with %s is cut off from the others".formatted(node, primary));
    recording.await(
        "a write to a new primary",
        it -> it.acknowledged().anyMatch(w -> w.start() > cut && !w.member().equals(primary)));
    recording.awaitWrites();
    List<Long> doomed =
        recording
            .history()
            .acknowledged()
            .filter(write -> write.start() > cut && write.member().equals(primary))
            .map(Write::number)
            .toList();
    nodes.heal(node);
    recording.repair(node + " is connected");
    set.awaitWhole(3, 3);
    return doomed;
  }

  private static List<Anomaly> judge(String scenario, History history) {
    List<Anomaly> anomalies = Checker.check(history);
    System.out.printf(
        "Figures: a history with %s and seed %d: %s, %d anomalies%n",
        scenario, SEED, history.summary(), anomalies.size());
    return anomalies;
  }

  /** Whatever fails, the message has the seed and the file of the history. */
  private void withClients(String w, Trial trial) {
    Path file =
        Checkout.ROOT.resolve("tests/e2e/target/histories/w-%s-seed-%d.jsonl".formatted(w, SEED));
    try (Nodes nodes = Nodes.up();
        TestSet set = TestSet.inNamespace("history-" + w).changing(Nodes::place).start()) {
      set.awaitConverged();
      try (Recording recording = Recording.start(set, w, SEED, file)) {
        recording.awaitWrites();
        trial.run(nodes, set, recording);
      }
    } catch (Exception | AssertionError e) {
      throw new AssertionError(
          "With -De2e.historySeed=%d, and the history in %s: %s".formatted(SEED, file, e), e);
    }
  }
}
