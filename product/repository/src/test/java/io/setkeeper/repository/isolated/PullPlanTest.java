package io.setkeeper.repository.isolated;

import static io.setkeeper.repository.isolated.PulledSet.DAY;
import static io.setkeeper.repository.isolated.PulledSet.HOUR;
import static io.setkeeper.repository.isolated.PulledSet.OF;
import static io.setkeeper.repository.isolated.PulledSet.SET;
import static io.setkeeper.repository.isolated.PulledSet.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.backup.Retention;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.Description;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.history.RecoveryPlan;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.testkit.Any;
import io.setkeeper.testkit.Property;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PullPlanTest {
  private static final String FORGED = "forged";

  /** The times that became restorable with one pull. */
  private record Promise(long received, List<Window> times, boolean isBeforeTheIntruder) {}

  /**
   * The retention runs after every pull, although a real pull would stop it at the first suspicion.
   * The intruder stays for longer than the period in some histories.
   */
  @Test
  void whateverTheSourceDoesARestorableTimeStaysSoUntilItsPeriodEnds() {
    Property.sample(25, PullPlanTest::pullFromATamperedSource).requireMoreThan(15, "an expiry");
  }

  private static void pullFromATamperedSource(Any any) {
    Random random = any.random();
    PulledSet set =
        new PulledSet(
            pick(random, "1h", "2d", "6d,daily=9"), pick(random, "1d", "3d", "4d,weekly=2"));
    long arrival = set.now + random.nextLong(DAY, 9 * DAY);
    long end = arrival + random.nextLong(DAY, 6 * DAY);
    List<Promise> promises = new ArrayList<>();
    while (set.now < end) {
      set.run(random.nextLong(HOUR, 9 * HOUR));
      for (int i = set.now < arrival ? 0 : random.nextInt(4); i > 0; i--) {
        tamper(set, random);
      }
      List<Window> known = promises.stream().flatMap(it -> it.times().stream()).toList();
      var _ = set.pull();
      promises.add(
          new Promise(
              set.now, Window.without(set.own.backups().windows(), known), set.now < arrival));
      int before = set.receipts.size();
      set.expire();
      if (set.receipts.size() < before) {
        any.count("an expiry");
      }
      for (Promise promise : promises) {
        if (promise.received() + set.keep.period().toSeconds() >= set.now) {
          assertIsKept(promise, set);
        }
      }
    }
  }

  private static void assertIsKept(Promise promise, PulledSet set) {
    ReceivedBackups all = set.received();
    List<Window> left = all.before(promise.received() + 1, OF).backups().windows();
    assertThat(Window.without(promise.times(), left)).as("the lost times").isEmpty();
    if (!promise.isBeforeTheIntruder()) {
      return;
    }
    for (Window times : promise.times()) {
      for (long second : List.of(times.from(), times.to())) {
        assertThat(usedFor(second, all)).noneMatch(id -> id.contains(FORGED));
      }
    }
  }

  /** The snapshots that a restore reads, without any option. */
  private static List<String> usedFor(long second, ReceivedBackups all) {
    StoredSet view = all.before(all.firstCutoff(OF, Limit.endOf(second)).orElseThrow(), OF);
    RecoveryPlan plan = view.backups().plans(second).getFirst();
    return Stream.concat(
            Stream.of(plan.copy().id(), view.descriptionFor(second).orElseThrow().id()),
            plan.segments().stream().map(OplogSegment::id))
        .toList();
  }

  /** Makes one change with any dates and terms that the listing of the source lets through. */
  private static void tamper(PulledSet set, Random random) {
    String id = FORGED + random.nextLong();
    String replicaSet = random.nextInt(5) == 0 ? "other" : SET;
    long from = set.now - random.nextLong(random.nextBoolean() ? DAY : 12 * DAY);
    long to = random.nextLong(from, set.now + ReceivedBackups.CLOCK_SKEW.toSeconds());
    long term = random.nextInt(4) == 0 ? random.nextInt(3) : 1;
    List<String> ids = set.source.backups().ids();
    switch (random.nextInt(8)) {
      case 0 -> set.delete(ids);
      case 1 -> set.delete(ids.stream().filter(_ -> random.nextInt(3) == 0).toList());
      case 2 -> set.sourceKeep = Retention.parse("1h");
      case 3, 4 -> set.add(new BaseBackup(id, replicaSet, new OpTime(term, from, 1)));
      case 5 ->
          set.add(new OplogSegment(id, replicaSet, at(from), new OpTime(Math.max(1, term), to, 1)));
      case 6 -> set.add(new Description(id, replicaSet, from, to, FORGED, Optional.empty()));
      default -> flood(set, id, from, 40);
    }
  }

  private static void flood(PulledSet set, String id, long from, int count) {
    long step = Math.max(1, (set.now - from) / count);
    for (int i = 0; i < count; i++) {
      set.add(new BaseBackup(id + "-" + i, SET, at(Math.min(set.now, from + i * step))));
    }
  }

  private static String pick(Random random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  @Test
  void anHonestSourceIsKeptForThePeriodAndNoLongerAndNothingIsCopiedTwice() {
    PulledSet set = new PulledSet("20d", "5d");
    for (int i = 0; i < 30 * 12; i++) {
      set.run(2 * HOUR);
      assertThat(set.pull()).isLessThanOrEqualTo(3);
      set.expire();
    }

    assertThat(set.pull()).isZero();
    assertThat(set.own.backups().windows())
        .singleElement()
        .satisfies(it -> assertThat(set.now - it.from()).isBetween(5 * DAY, 7 * DAY));
    assertThat(set.own.descriptions()).hasSizeLessThan(10);
    assertThat(set.receipts).hasSizeLessThan(7 * 14);
  }

  @Test
  void aHistoryThatArrivesAtOnceIsKeptFromItsReceipt() {
    PulledSet set = new PulledSet("20d", "5d");
    IntStream.range(0, 10).forEach(_ -> set.run(DAY));
    var _ = set.pull();
    long first = set.own.backups().windows().getFirst().from();

    set.runAndPull(5 * DAY, 6 * HOUR);

    assertThat(set.own.backups().windows().getFirst().from()).isEqualTo(first);
  }

  @Test
  void forgedBackupsOfEarlierMonthsDisplaceNoMonthlyOne() {
    PulledSet set = new PulledSet("2d", "2d,monthly=4");
    set.runAndPull(70 * DAY, 12 * HOUR);
    List<Long> monthly =
        set.own.backups().copies().stream().limit(2).map(it -> it.at().seconds()).toList();
    assertThat(set.now - monthly.getLast()).isGreaterThan(9 * DAY);

    for (long second : monthly) {
      set.add(new BaseBackup(FORGED + second, SET, at(second + 30)));
      set.add(
          new OplogSegment(FORGED + "oplog" + second, SET, at(second - DAY), at(second + HOUR)));
      set.add(
          new Description(
              FORGED + "description" + second, SET, second - 1, second, FORGED, Optional.empty()));
    }
    assertThat(set.pull()).isGreaterThanOrEqualTo(4);
    set.runAndPull(30 * DAY, 12 * HOUR);

    for (long second : monthly) {
      assertThat(usedFor(second, set.received())).noneMatch(id -> id.contains(FORGED));
    }
  }

  @Test
  void aFloodIsCopiedOnlyUpToTheDailyLimit() {
    PulledSet set = new PulledSet("2d", "2d");
    IntStream.range(0, PullPlan.MOST_A_DAY - 3).forEach(it -> set.receipts.put("id" + it, set.now));
    assertThat(set.plan().room()).isEqualTo(3);

    set.now += DAY;

    assertThat(set.plan().room()).isEqualTo(PullPlan.MOST_A_DAY);
  }

  @Test
  void aSnapshotWithoutAReceiptNeverExpiresAndIsAfterEveryCutoff() {
    PulledSet set = new PulledSet("1h", "1h");
    set.run(HOUR);
    var _ = set.pull();
    List<String> first = set.received().side().baseBackups();
    set.receipts.clear();

    set.runAndPull(5 * DAY, 6 * HOUR);

    assertThat(set.own.backups().ids()).containsAll(first);
    assertThat(set.received().before(set.now + 1, OF).backups().ids())
        .doesNotContainAnyElementsOf(first);
  }

  @Test
  void aClustersTopologyIsCopiedBeforeTheBackupsOfAnyShard() {
    PulledSet shard = new PulledSet("2d", "2d");
    shard.run(HOUR);
    StoredSet config = new StoredSet("shop/z", Backups.NONE, List.of(), List.of("topology"));
    PullPlan plan =
        new PullPlan(
            PulledSet.side(shard.source, config), shard.received(), shard.keep, shard.plan().now());

    assertThat(plan.missing()).hasSizeGreaterThan(1).startsWith("topology");
  }
}
