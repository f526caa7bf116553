package io.setkeeper.repository.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.mongodb.backup.Topology.Shard;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.repository.sharding.ClusterBackups.Saved;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A cluster gets shard a at 100 and b at 200, moves a collection at 300, and loses a at 400. */
class ClusterBackupsTest {
  private final Map<String, Saved> sets =
      new HashMap<>(
          Map.of(
              "config", saved(50, 1000, ""), "a", saved(0, 390, "old"), "b", saved(230, 990, "")));
  private Topology topology = new Topology("shop", List.of(), List.of());

  ClusterBackupsTest() {
    look(102, "", shard("a", 100));
    look(202, "", shard("a", 100), shard("b", 200));
    look(303, "moving", shard("a", 100), shard("b", 200));
    look(306, "moving", shard("a", 100), shard("b", 200));
    look(320, "", shard("a", 100), shard("b", 200));
    look(450, "", shard("b", 400));
  }

  @Test
  void onlySecondsThatAllShardsOfTheirTimeHaveAreOffered() {
    assertThat(backups().windows())
        .containsExactly(
            new Window(103, 199), new Window(230, 299), new Window(321, 390), new Window(403, 990));
  }

  @Test
  void everyOtherSecondHasAnObstacle() {
    List<Window> windows = backups().windows();
    assertThat(LongStream.range(0, 1100))
        .allMatch(second ->
            backups().obstacle(second).isEmpty()
                == windows.stream().anyMatch(it -> it.has(second)));
    assertThat(backups().obstacle(210)).contains("the backups of b do not cover the target time");
  }

  @Test
  void aShardThatHasLeftNeedsNoPodToReportItsSeconds() {
    List<Window> before = backups().windows();
    topology = Topology.read(new TopologyUpdate(topology).saved(sets).document());
    sets.remove("a");

    assertThat(backups().windows()).isEqualTo(before);
  }

  @Test
  void aRemovedShardOffersTheSecondsOfBothRepositories() {
    List<Window> before = backups().windows();
    topology = new TopologyUpdate(topology).saved(Map.of("a", saved(350, 390, "")));
    topology = new TopologyUpdate(topology).alsoSaved(Map.of("a", saved(0, 360, "")));
    sets.remove("a");

    assertThat(backups().windows()).isEqualTo(before);
  }

  @Test
  void aHistoryThatBeganAgainContinuesTheEarlierOne() {
    Topology earlier = topology;
    look(602, "", shard("b", 400), shard("c", 600));
    Topology uninterrupted = topology;
    topology = new Topology("shop", List.of(), List.of());
    look(700, "", shard("b", 400), shard("c", 600));

    assertThat(new TopologyUpdate(topology).includes(earlier)).isFalse();
    assertThat(new TopologyUpdate(topology).continuing(earlier, 700)).isEqualTo(uninterrupted);
    assertThat(new TopologyUpdate(uninterrupted).continuing(earlier, 703)).isEqualTo(uninterrupted);
    assertThat(new TopologyUpdate(uninterrupted).continuing(topology, 703))
        .isEqualTo(uninterrupted);
  }

  @Test
  void aShardThatLeftBetweenTwoHistoriesEndsAtItsRemoval() {
    Topology earlier = new Topology("shop", List.of(shard("a", 100), shard("b", 200)), List.of());
    Topology later = new Topology("shop", List.of(shard("b", 400)), List.of());

    assertThat(new TopologyUpdate(later).continuing(earlier, 700).shards())
        .isEqualTo(topology.shards());
  }

  @Test
  void aRestoreThatBringsARemovedShardBackKeepsAllEarlierSeconds() {
    List<Window> before = backups().windows();
    look(2000, "", shard("a", 100), shard("b", 200));

    assertThat(backups().windows()).isEqualTo(before);
    assertThat(topology.shardsAt(250)).map(Shard::set).containsExactly("a", "b");
    assertThat(topology.shardsAt(2000)).map(Shard::set).containsExactly("b", "a");
  }

  @Test
  void theRestoreTestsOfThePresentSetsSpeakForTheCluster() {
    assertThat(sentence())
        .contains("The last restore test of every replica set found identical data");
    sets.put("b", saved(230, 990, "shop.orders differ"));
    assertThat(sentence()).contains("A restore test FAILED: b: shop.orders differ");
  }

  @Test
  void aSetWithoutRestoreTestsIsNamedAndItsOldFailureIsNot() {
    sets.put("b", saved(230, 990, "shop.orders differ"));

    assertThat(
            backups()
                .withoutRestoreTests("b"::equals)
                .sentence(new ReportText(Instant.ofEpochSecond(1000), ZoneOffset.UTC)))
        .endsWith("The restore test is disabled for b.");
  }

  @Test
  void aShardWithoutBackupsEndsTheClustersSeconds() {
    look(502, "", shard("b", 400), shard("c", 500));

    assertThat(sentence())
        .contains("to today 00:08:19 UTC, but not to a later time: there is no recent backup of c");
  }

  private String sentence() {
    return backups().sentence(new ReportText(Instant.ofEpochSecond(1000), ZoneOffset.UTC));
  }

  private ClusterBackups backups() {
    return new ClusterBackups("config", topology, sets);
  }

  private void look(long now, String change, Shard... listed) {
    topology =
        new TopologyUpdate(topology)
            .seen(
                List.of(listed),
                Optional.of(change).filter(it -> !it.isEmpty()),
                new Window(now - 3, now));
  }

  private static Shard shard(String name, long topologyTime) {
    return new Shard(name, name, topologyTime);
  }

  private static Saved saved(long from, long to, String fault) {
    return new Saved(
        List.of(new Window(from, to)),
        Optional.of(new RestoreTestResult(Instant.EPOCH, Duration.ZERO, fault)));
  }
}
