package io.setkeeper.backup.history;

import static io.setkeeper.backup.history.AnyHistory.ENTRIES;
import static io.setkeeper.backup.history.AnyHistory.SET;
import static io.setkeeper.backup.history.AnyHistory.position;
import static io.setkeeper.backup.history.AnyHistory.second;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.ProofResult;
import io.setkeeper.mongodb.backup.Window;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

class BackupsTest {
  @Provide
  Arbitrary<AnyHistory> histories() {
    return AnyHistory.any();
  }

  @Provide
  Arbitrary<Integer> entries() {
    return Arbitraries.integers().between(0, ENTRIES - 1);
  }

  @Property
  void aSecondCanBeRestoredIfACopyAndEveryEntrySinceAreThere(
      @ForAll("histories") AnyHistory history, @ForAll("entries") int entry) {
    List<Plan> plans = history.backups().plans(second(entry));

    assertThat(!plans.isEmpty()).isEqualTo(history.isRestorable(second(entry)));
    plans.forEach(BackupsTest::assertConnected);
    assertThat(plans.reversed()).extracting(plan -> plan.copy().at()).isSorted();
  }

  @Property
  void aPlanLeadsFromACopyToAnyEntryThatTheArchiveConnectsWithIt(
      @ForAll("histories") AnyHistory history, @ForAll("entries") int entry) {
    Backups backups = history.backups();
    for (int at : history.copies()) {
      Optional<Plan> plan =
          backups.plan(new Copy("copy", SET, position(at)), Limit.at(position(entry)));

      assertThat(plan.isPresent()).isEqualTo(entry <= at || history.isWhole(at, entry));
      plan.ifPresent(BackupsTest::assertConnected);
    }
  }

  private static void assertConnected(Plan plan) {
    OpTime last = plan.copy().at();
    for (Stretch stretch : plan.stretches()) {
      assertThat(stretch.from()).isLessThanOrEqualTo(last);
      assertThat(stretch.to()).isGreaterThan(last);
      last = stretch.to();
    }
  }

  @Property
  void theWindowsHaveExactlyTheSecondsThatCanBeRestored(@ForAll("histories") AnyHistory history) {
    List<Window> windows = history.backups().windows();

    assertThat(seconds(windows)).isEqualTo(restorable(history.backups()));
    for (int i = 1; i < windows.size(); i++) {
      assertThat(windows.get(i).from()).isGreaterThan(windows.get(i - 1).to() + 1);
    }
  }

  private static Set<Long> seconds(List<Window> windows) {
    return windows.stream()
        .flatMapToLong(window -> LongStream.rangeClosed(window.from(), window.to()))
        .boxed()
        .collect(Collectors.toSet());
  }

  private static Set<Long> restorable(Backups backups) {
    return LongStream.rangeClosed(second(0), second(ENTRIES - 1))
        .filter(second -> !backups.plans(second).isEmpty())
        .boxed()
        .collect(Collectors.toSet());
  }

  @Property
  void deletingWhatIsDispensableLosesNoSecondOfThePeriodThatIsKept(
      @ForAll("histories") AnyHistory history, @ForAll("entries") int keptFrom) {
    Backups backups = history.backups();
    Instant now = Instant.ofEpochSecond(second(ENTRIES));
    Duration kept = Duration.ofSeconds(second(ENTRIES) - second(keptFrom));
    List<String> ids = backups.dispensable(SET, now, kept);
    Backups left = backups.without(ids);

    Set<Long> before = restorable(backups);
    before.removeIf(second -> second < second(keptFrom));
    assertThat(restorable(left)).containsAll(before);
    assertThat(left.archived(SET)).isEqualTo(backups.archived(SET));
    assertThat(left.dispensable(SET, now, kept)).isEmpty();
  }

  @Test
  void anEarlierReplicaSetIsKeptAsLongAsAnyOther() {
    Backups earlier = new AnyHistory(List.of(2), List.of(new AnyHistory.Range(0, 9))).backups();
    Duration kept = Duration.ofDays(14);
    Instant end = Instant.ofEpochSecond(second(9));

    assertThat(earlier.dispensable("new", end.plus(kept), kept)).isEmpty();
    assertThat(earlier.dispensable("new", end.plus(kept).plusSeconds(1), kept))
        .containsExactlyInAnyOrder("copy-0", "oplog-0");
    assertThat(earlier.dispensable(SET, end.plus(kept).plusSeconds(1), kept)).isEmpty();
  }

  @Test
  void theOplogOfASetThatCantBeCopiedDoesNotPileUp() {
    Backups uncopied =
        new AnyHistory(List.of(), List.of(new AnyHistory.Range(0, 4), new AnyHistory.Range(4, 9)))
            .backups();
    Instant later = Instant.ofEpochSecond(second(ENTRIES));

    assertThat(uncopied.dispensable(SET, later, Duration.ofDays(14))).isEmpty();
    assertThat(uncopied.dispensable(SET, later, Duration.ofSeconds(1))).containsExactly("oplog-0");
  }

  @Test
  void onlyTheLastProofStays() {
    Instant now = Instant.ofEpochSecond(second(ENTRIES));
    Backups backups = Backups.NONE.plus(proof("new", now)).plus(proof("old", now.minusSeconds(60)));

    assertThat(backups.lastProof().map(ProofResult::ended)).contains(now);
    assertThat(backups.dispensable(SET, now, Duration.ofDays(14))).containsExactly("old");
  }

  private static Proof proof(String id, Instant ended) {
    return new Proof(id, new ProofResult(ended, Duration.ofSeconds(7), ""));
  }

  @Test
  void theOplogOfAnotherReplicaSetConnectsNothing() {
    Copy copy = new Copy("copy", SET, position(2));
    Backups backups =
        new Backups(
            List.of(copy), List.of(new Stretch("other", "other", position(0), position(9))));

    assertThat(backups.windows()).isEmpty();
    assertThat(backups.archived(SET)).isEmpty();
  }
}
