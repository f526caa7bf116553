package io.setkeeper.repository.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.backup.Retention;
import io.setkeeper.core.state.OpTime;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CopyPlanTest {
  private static final String OF = "shop/mongo";
  private static final long DAY = 86_400;

  /** A repository with a base backup on each of these days, and the oplog until the next day. */
  private static CopyPlan.Side side(String name, String set, int... days) {
    Backups backups = Backups.NONE;
    for (int day : days) {
      OpTime at = new OpTime(1, day * DAY, 1);
      backups =
          backups
              .plus(new BaseBackup(name + "base" + day, set, at))
              .plus(
                  new OplogSegment(
                      name + "oplog" + day, set, at, new OpTime(1, (day + 1) * DAY, 1)));
    }
    return new CopyPlan.Side(
        List.of(new StoredSet(OF, backups, List.of())),
        backups.ids().stream()
            .collect(
                Collectors.toMap(
                    id -> id, id -> new CopyPlan.Content(id.substring(name.length()), 1))));
  }

  private static CopyPlan plan(CopyPlan.Side first, String keep, int... ofSecond) {
    return new CopyPlan(
        first,
        side("second-", "rs", ofSecond),
        "rs",
        Retention.parse(keep),
        Instant.ofEpochSecond(10 * DAY).atZone(ZoneOffset.UTC),
        false);
  }

  @Test
  void theNewestComeFirstAndNothingThatWouldExpire() {
    assertThat(plan(side("", "rs", 6, 7, 8, 9), "1d").missing())
        .containsExactly("oplog9", "oplog8", "base9", "base8");
  }

  @Test
  void aCopyIsRecognizedAlthoughItHasAnotherId() {
    assertThat(plan(side("", "rs", 8, 9), "14d", 8).missing()).containsExactly("oplog9", "base9");
  }

  @Test
  void aDeletionInTheFirstRepositoryIsNotRepeated() {
    assertThat(plan(side("", "rs", 9), "14d", 6, 7, 8, 9).expired(OF)).isEmpty();
  }

  @Test
  void aLossNeverMakesTheSecondRepositoryDeleteMoreThanItsOwnRetentionDoes() {
    List<String> own = plan(side("", "rs", 4, 5, 6, 7, 8), "3d", 4, 5, 6, 7, 8).expired(OF);
    assertThat(own).isNotEmpty();
    // Each subset of the days is left in the first repository, with or without a new base backup.
    for (int subset = 0; subset < 64; subset++) {
      int left = subset;
      int[] days = IntStream.range(4, 10).filter(day -> (left >> (day - 4) & 1) == 1).toArray();
      assertThat(plan(side("", "rs", days), "3d", 4, 5, 6, 7, 8).expired(OF)).isSubsetOf(own);
    }
  }

  @Test
  void backupsThatAreNotCopiedYetDisplaceNone() {
    assertThat(plan(side("", "rs", 8, 9), "1d", 1, 2, 3).expired(OF))
        .containsExactly("second-base1", "second-oplog1");
  }

  @Test
  void anEarlierReplicaSetIsCopiedAtAnyAge() {
    assertThat(plan(side("", "lost", 1, 2, 3), "1d").missing()).hasSize(6);
  }

  @Test
  void sharedIdsRevealOneRepositoryUnderTwoAddresses() {
    assertThat(plan(side("second-", "rs", 9), "1d", 9).isSameRepository()).isTrue();
  }
}
