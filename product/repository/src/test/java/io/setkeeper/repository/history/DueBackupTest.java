package io.setkeeper.repository.history;

import static io.setkeeper.repository.history.AnyHistory.SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.OpTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class DueBackupTest {
  private static final Schedule DAILY = new Schedule(Duration.ofDays(1), ZoneOffset.UTC);
  private static final BaseBackup FIRST = copy("first", "2026-12-17T12:00:00Z");
  private static final BaseBackup SECOND = copy("second", "2026-12-17T12:10:00Z");

  @Test
  void aSetWithoutACopyGetsOneAtOnce() {
    assertThat(DueBackup.why(Backups.NONE, SET, DAILY, Instant.parse("2026-12-17T12:00:00Z")))
        .contains("this replica set has none yet");
  }

  @Test
  void theSecondBackupFollowsSoonForTheFirstRestoreTest() {
    Backups one = new Backups(List.of(FIRST), List.of(archive("11:59:00", "12:04:00")));

    Instant due = Instant.parse("2026-12-17T12:05:00Z");
    assertThat(DueBackup.forRestoreTest(one, SET, due.minusSeconds(1))).isEmpty();
    assertThat(DueBackup.forRestoreTest(one, SET, due)).isPresent();
    assertThat(DueBackup.why(one, SET, DAILY, due)).isEmpty();
  }

  @Test
  void theNextCopyWaitsForTheNight() {
    Backups two = new Backups(List.of(FIRST, SECOND), List.of(archive("11:59:00", "23:59:00")));

    assertThat(DueBackup.forRestoreTest(two, SET, Instant.parse("2026-12-18T02:59:59Z"))).isEmpty();
    assertThat(DueBackup.why(two, SET, DAILY, Instant.parse("2026-12-18T02:59:59Z"))).isEmpty();
    assertThat(DueBackup.why(two, SET, DAILY, Instant.parse("2026-12-18T03:00:00Z"))).isPresent();
  }

  @Test
  void aNightlyCopyOfAnIdleSetIsNotRepeated() {
    BaseBackup nightly = copy("nightly", "2026-12-18T02:59:51Z");
    Backups backups =
        new Backups(
            List.of(FIRST, nightly),
            List.of(new OplogSegment("oplog", SET, FIRST.at(), at("2026-12-18T03:01:00Z"))));

    assertThat(DueBackup.why(backups, SET, DAILY, Instant.parse("2026-12-18T03:01:00Z"))).isEmpty();
  }

  @Test
  void aGapInTheArchiveIsFollowedByACopy() {
    Backups gap =
        new Backups(
            List.of(FIRST, SECOND),
            List.of(archive("11:59:00", "12:11:00"), archive("12:30:00", "12:31:00")));

    assertThat(DueBackup.why(gap, SET, DAILY, Instant.parse("2026-12-17T12:31:00Z")))
        .contains("the oplog archive has a gap after the last one");
  }

  private static BaseBackup copy(String id, String time) {
    return new BaseBackup(id, SET, at(time));
  }

  private static OplogSegment archive(String from, String to) {
    return new OplogSegment(
        from, SET, at("2026-12-17T" + from + "Z"), at("2026-12-17T" + to + "Z"));
  }

  private static OpTime at(String time) {
    return new OpTime(1, Instant.parse(time).getEpochSecond(), 1);
  }
}
