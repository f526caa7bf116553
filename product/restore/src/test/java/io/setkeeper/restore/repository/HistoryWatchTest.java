package io.setkeeper.restore.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.history.StoredSet;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryWatchTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "an old archive needs no wait, shop/db, 100, 100, 1000, STOPPED",
    "a recent archive may still grow, shop/db, 990, 990, 1100, UNKNOWN",
    "it has not grown for two minutes, shop/db, 990, 990, 1111, STOPPED",
    "it has grown, shop/db, 990, 1050, 1111, RUNNING",
    "a clock that is ahead does not prolong the wait, shop/db, 5000, 5000, 1121, STOPPED",
    "another namespace has its own backups, other/db, 990, 1050, 1060, STOPPED"
  })
  void aSetRunsIfItsArchiveGrows(
      String name, String of, int first, int later, int now, HistoryWatch.State expected) {
    HistoryWatch watch =
        new HistoryWatch(List.of("shop/db"), listing(of, first), Instant.ofEpochSecond(1000));

    assertThat(watch.see(listing(of, later), Instant.ofEpochSecond(now)))
        .as(name)
        .isEqualTo(expected);
  }

  @Test
  void aSetThatWasShutDownNeedsNoWait() {
    OplogSegment last = new OplogSegment("id", "set", OpTime.NONE, new OpTime(1, 990, 1), 990);
    List<StoredSet> listing =
        List.of(new StoredSet("shop/db", new Backups(List.of(), List.of(last)), List.of()));
    Instant now = Instant.ofEpochSecond(1000);

    assertThat(new HistoryWatch(List.of("shop/db"), listing, now).see(listing, now))
        .isEqualTo(HistoryWatch.State.STOPPED);
  }

  private static List<StoredSet> listing(String of, int end) {
    OplogSegment segment = new OplogSegment("id", "set", OpTime.NONE, new OpTime(1, end, 1));
    return List.of(new StoredSet(of, new Backups(List.of(), List.of(segment)), List.of()));
  }
}
