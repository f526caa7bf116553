package io.setkeeper.restore.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.backup.EarlierSet;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.mongodb.backup.UnclearTime;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.report.ReplicaSetLineage;
import io.setkeeper.repository.sharding.ClusterBackups;
import io.setkeeper.restore.Requests;
import io.setkeeper.restore.newset.RestoreTest;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RestoreWindowsTest {
  private static final Instant NOW = Instant.parse("2026-12-17T14:04:00Z");
  private static final RestoreTarget LATEST = new RestoreTarget.Latest();

  private static RestoreSource.Archive ending(int secondsAgo, boolean isComplete, boolean mayGrow) {
    long now = NOW.getEpochSecond();
    return new RestoreSource.Archive(
        List.of(new Window(now - 3600, now - secondsAgo)), isComplete, mayGrow, Optional.empty());
  }

  private static Optional<RestorePoint> choose(
      RestoreSource.Archive archive, RestoreTarget target) {
    return new RestoreWindows(archive, NOW, NOW, ZoneOffset.UTC).choose(target);
  }

  private static RestoreTarget ago(int seconds) {
    return new RestoreTarget.Second(NOW.minusSeconds(seconds));
  }

  @Test
  void aSecondOfTwoReplicaSetsNeedsTheIdOfOneWhichReachesThePod() {
    String id = "6b06ee4c1e690628ad44c896";
    long second = NOW.getEpochSecond() - 60;
    RestoreSource.Archive archive =
        ending(600, false, true)
            .withUnclear(List.of(new UnclearTime(id, new Window(second, second), List.of("b"))));

    assertThatThrownBy(() -> choose(archive, ago(60))).hasMessageContaining(id + " or b");

    RestoreTarget chosen = RestoreTime.target("14:03:00 UTC/" + id, NOW, ZoneOffset.UTC);
    RestorePoint point = choose(archive, chosen).orElseThrow();
    assertThat(chosen.argument()).isEqualTo("@" + second + "/" + id);
    assertThat(new BackupSettings(Map.of(point.variable(), point.value())).restoreTo())
        .isEqualTo(new Limit(second, Limit.endOf(second).increment(), Optional.of(id)));
    assertThatThrownBy(() -> RestoreTime.target("latest/" + id, NOW, ZoneOffset.UTC))
        .hasMessageContaining("can't be combined");
  }

  @Test
  void onlyARecentSecondIsAwaited() {
    RestoreSource.Archive archive = ending(600, false, true);

    assertThat(choose(archive, ago(700))).contains(new RestorePoint(NOW.minusSeconds(700)));
    assertThat(choose(archive, ago(60))).isEmpty();
    assertThatThrownBy(() -> choose(archive, ago(300))).isInstanceOf(BlockedException.class);
    assertThatThrownBy(() -> choose(archive, ago(-60))).isInstanceOf(BlockedException.class);
  }

  @Test
  void theLatestSecondOfARunningSetHasEveryWriteFromBeforeTheCommand() {
    assertThat(choose(ending(40, false, true), LATEST)).isEmpty();
    assertThat(choose(ending(0, false, true), LATEST)).contains(new RestorePoint(NOW));
  }

  @Test
  void nobodyWaitsForAnArchiveThatHasStopped() {
    assertThat(choose(ending(40, true, false), LATEST))
        .contains(new RestorePoint(NOW.minusSeconds(40)));
    assertThat(choose(ending(600, true, true), LATEST))
        .contains(new RestorePoint(NOW.minusSeconds(600)));
  }

  @Test
  void anOldReportDoesNotDecideWhatTheLatestSecondIs() {
    assertThat(choose(ending(600, false, true), LATEST))
        .contains(new RestorePoint(NOW.minusSeconds(600), Optional.of(NOW)));
    assertThat(choose(new RestoreSource.Archive(List.of(), false, false, Optional.empty()), LATEST))
        .contains(new RestorePoint(NOW, Optional.of(NOW)));
  }

  @Test
  void anEmptyRepositoryHasNoLatestSecond() {
    assertThatThrownBy(() ->
            choose(new RestoreSource.Archive(List.of(), true, true, Optional.empty()), LATEST))
        .isInstanceOf(BlockedException.class);
  }

  private static RestoreRequest request(RestoreTarget to) {
    return Requests.of(
        to, false, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
  }

  private static Optional<StepReason> whichSet(int daysOld, RestoreTarget to) {
    Window own =
        new Window(NOW.minus(Duration.ofDays(daysOld)).getEpochSecond(), NOW.getEpochSecond());
    Optional<ReplicaSetLineage> sets =
        ReplicaSetLineage.of(
            List.of(new EarlierSet("old", new Window(1, 2)), new EarlierSet("new", own)));
    return new RestoreWindows(
            new RestoreSource.Archive(List.of(own), true, true, sets), NOW, NOW, ZoneOffset.UTC)
        .whichSet(request(to));
  }

  @Test
  void latestIsRefusedForAYoungSuccessorAndExplainedForAnOlderOne() {
    assertThatThrownBy(() -> whichSet(1, LATEST)).isInstanceOf(BlockedException.class);
    assertThat(whichSet(8, LATEST).map(StepReason::code)).contains(RestoreReason.NEWEST_SET);
    assertThat(whichSet(1, ago(5))).isEmpty();
  }

  @Test
  void aLatestSecondThatOnlyThePodKnowsIsNamedAfterTheTimeOfAsking() {
    RestorePoint point = choose(ending(600, false, false), LATEST).orElseThrow();
    MongoSet set = MongoSet.of(Json.parse(RestoreTest.SET)).orElseThrow();

    assertThat(request(LATEST).namespace(set.name(), point, ZoneOffset.UTC))
        .isEqualTo("mongo-latest-20261217-140400");
  }

  @Test
  void aTargetBeforeAnEntryWaitsForItsSecondAndHasItsOwnNamespaceAndVariable() {
    RestoreTarget target = new RestoreTarget.Before(Limit.before(NOW.getEpochSecond() - 30, 7));

    assertThat(choose(ending(31, false, true), target)).isEmpty();
    RestorePoint point = choose(ending(30, false, true), target).orElseThrow();
    assertThat(request(target).namespace("shop", point, ZoneOffset.UTC))
        .isEqualTo("shop-20261217-140330-7");
    assertThat(point.variable()).isEqualTo("SETKEEPER_RESTORE_BEFORE");
    assertThat(new BackupSettings(Map.of(point.variable(), point.value())).restoreTo())
        .isEqualTo(point.limit());
  }

  @Test
  void aRecentSecondOfANewClusterIsAwaitedAlthoughItsArchivesDoNotOverlapYet() {
    long now = NOW.getEpochSecond();
    ClusterBackups backups =
        new ClusterBackups(
            "config",
            new Topology("shop", List.of(new Topology.Shard("a", "a", 0)), List.of()),
            Map.of(
                "config",
                new ClusterBackups.Saved(List.of(new Window(now - 50, now - 40)), Optional.empty()),
                "a",
                new ClusterBackups.Saved(
                    List.of(new Window(now - 20, now - 10)), Optional.empty())));
    RestoreSource.Archive archive =
        new RestoreSource.Archive(
            backups.windows(), true, true, Optional.empty(), Optional.of(backups), List.of());

    assertThat(choose(archive, ago(5))).isEmpty();
    assertThat(choose(archive, LATEST)).isEmpty();
    assertThatThrownBy(() -> choose(archive, ago(30))).isInstanceOf(BlockedException.class);
  }
}
