package io.setkeeper.repository.isolated;

import static io.setkeeper.repository.isolated.PulledSet.DAY;
import static io.setkeeper.repository.isolated.PulledSet.HOUR;
import static io.setkeeper.repository.isolated.PulledSet.SET;
import static io.setkeeper.repository.isolated.PulledSet.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.backup.Retention;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.history.StoredSet;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SourceCheckTest {
  private final PulledSet set = new PulledSet("7d", "30d");

  private String suspicion() {
    var _ = set.pull();
    return set.state.suspicion().map(PullState.Suspicion::what).orElse("");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1h", "36h", "7d", "3d,daily=10,weekly=3"})
  void theSourcesOwnRetentionIsNeverSuspicious(String keep) {
    set.sourceKeep = Retention.parse(keep);

    set.runAndPull(25 * DAY, 5 * HOUR);
    // The pulls pause for longer than the source keeps anything.
    for (int day = 0; day < 9; day++) {
      set.run(DAY);
    }

    assertThat(suspicion()).isEmpty();
  }

  @Test
  void aShorterRetentionIsSuspiciousUntilItIsAcknowledged() {
    set.runAndPull(10 * DAY, 6 * HOUR);
    set.sourceKeep = Retention.parse("2d");
    set.run(HOUR);
    assertThat(suspicion()).startsWith("it has lost backups of shop/mongo from 5 January 2027");
    set.runAndPull(10 * DAY, 6 * HOUR);
    assertThat(suspicion()).contains("5 January 2027");

    set.state = set.check().acknowledged();
    set.runAndPull(10 * DAY, 6 * HOUR);

    assertThat(suspicion()).isEmpty();
  }

  @Test
  void deletedBackupsAreNoticedAlthoughForgedOnesCoverTheirTimes() {
    set.runAndPull(3 * DAY, 6 * HOUR);
    long first = set.source.backups().copies().getFirst().at().seconds();
    set.delete(set.source.backups().ids());
    set.add(new BaseBackup("forged", SET, at(first - 1)));
    set.add(new OplogSegment("forged-oplog", SET, at(first - 1), at(set.now)));

    assertThat(suspicion()).contains("it has lost backups of shop/mongo at 3 January 2027");
  }

  @Test
  void anAcknowledgementCoversOnlyWhatWasLostByThen() {
    set.runAndPull(5 * DAY, 6 * HOUR);
    List<OplogSegment> segments = set.source.backups().segments(SET);
    set.delete(List.of(segments.get(6).id()));
    assertThat(suspicion()).isNotEmpty();
    set.state = set.check().acknowledged();
    assertThat(PullState.read(BsonDocument.parse(set.state.document().toJson())))
        .isEqualTo(set.state);
    assertThat(suspicion()).isEmpty();

    set.delete(List.of(segments.get(14).id()));

    assertThat(suspicion()).contains("from 4 January 2027");
    assertThat(PullState.read(set.state.document())).isEqualTo(set.state);
  }

  @Test
  void aRefusedSnapshotIsSuspiciousUntilItIsAcknowledged() {
    assertThat(withRefused("0123456789").next().suspicion().orElseThrow().what())
        .isEqualTo("its snapshot 01234567 is odd");

    set.state = withRefused("0123456789").acknowledged();

    assertThat(withRefused("0123456789").next().suspicion()).isEmpty();
    assertThat(withRefused("another").next().suspicion()).isPresent();
  }

  private SourceCheck withRefused(String id) {
    SourceCheck check = set.check();
    return new SourceCheck(
        check.source(), new TreeMap<>(Map.of(id, "is odd")), check.own(), set.state, check.now());
  }

  @Test
  void aSourceWithoutNewOplogOrBaseBackupsHasStopped() {
    assertThat(set.check().stopped(Map.of()))
        .containsExactly("it has no backups that can be restored");
    set.run(HOUR);
    long last = set.now;
    assertThat(set.check().stopped(Map.of())).isEmpty();

    set.now += 4 * DAY;
    set.state = set.check().acknowledged();
    assertThat(set.check().stopped(Map.of()))
        .containsExactly("the backups of shop/mongo end at 2027-01-01T00:59:59Z");

    set.add(new OplogSegment("oplog", SET, at(last), at(set.now)));
    assertThat(set.check().stopped(Map.of()))
        .containsExactly("the last base backup of shop/mongo is from 2027-01-01T00:59:00Z");
  }

  @Test
  void aRemovedShardOrAnAcknowledgedSetMayStopBesideOthers() {
    set.run(HOUR);
    StoredSet old = new StoredSet("shop/old", set.source.backups(), List.of());
    set.run(HOUR);

    assertThat(beside(old).stopped(Map.of())).singleElement().asString().contains("shop/old");
    assertThat(beside(old).stopped(Map.of("shop/old", false))).isEmpty();
    set.state = beside(old).acknowledged();
    assertThat(beside(old).stopped(Map.of())).isEmpty();
    assertThat(beside(old).stopped(Map.of("shop/old", true))).hasSize(1);
  }

  private SourceCheck beside(StoredSet other) {
    return new SourceCheck(
        PulledSet.side(set.source, other),
        new TreeMap<>(),
        PulledSet.side(),
        set.state,
        Instant.ofEpochSecond(set.now));
  }
}
