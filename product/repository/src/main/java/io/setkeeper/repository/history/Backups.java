package io.setkeeper.repository.history;

import io.setkeeper.core.backup.Retention;
import io.setkeeper.core.join.StandbyPromotion;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.EarlierSet;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.mongodb.backup.UnclearTime;
import io.setkeeper.mongodb.backup.Window;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Everything that the repository has of one StatefulSet. It can have had several replica sets, one
 * after the other.
 *
 * <p>A base backup can be brought to any later time as far as the archive has every entry since.
 * Two segments are connected only if the later one begins with an entry that the earlier one has,
 * too. Whether an entry is missing between two others can't be seen otherwise.
 *
 * <pre>
 *   backup at 3:   3
 *   archive:      2──────7      9────12
 *                        7──8
 *   restorable:    3 … 8
 * </pre>
 */
public record Backups(
    List<BaseBackup> copies, List<OplogSegment> segments, List<Verification> restoreTests) {
  private static final Comparator<BaseBackup> BY_TIME =
      Comparator.comparingLong(c -> c.at().seconds());

  /**
   * The most plans for a second. A restore takes a further one only if a base backup is damaged.
   */
  private static final int MOST_PLANS = 30;

  /** An empty repository. */
  public static final Backups NONE = new Backups(List.of(), List.of());

  /** Backups without a restore test. */
  public Backups(List<BaseBackup> copies, List<OplogSegment> segments) {
    this(copies, segments, List.of());
  }

  public Backups {
    copies = copies.stream().sorted(BY_TIME.thenComparing(BaseBackup::at)).toList();
    segments = List.copyOf(segments);
    restoreTests =
        restoreTests.stream().sorted(Comparator.comparing(p -> p.result().ended())).toList();
  }

  /** These backups and one more base backup. */
  public Backups plus(BaseBackup copy) {
    return new Backups(
        Stream.concat(copies.stream(), Stream.of(copy)).toList(), segments, restoreTests);
  }

  /** These backups and one more segment. Of the replaced ones, a {@link Listing} keeps some. */
  public Backups plus(OplogSegment segment) {
    List<OplogSegment> all = Stream.concat(segments.stream(), Stream.of(segment)).toList();
    if (all.size() <= Listing.MOST_REPLACED) {
      return new Backups(copies, all, restoreTests);
    }
    Listing listing = new Listing();
    all.forEach(listing::add);
    return new Backups(copies, listing.backups().segments(), restoreTests);
  }

  /** These backups and one more restore test. */
  public Backups plus(Verification restoreTest) {
    return new Backups(
        copies, segments, Stream.concat(restoreTests.stream(), Stream.of(restoreTest)).toList());
  }

  /** The result of the last restore test. */
  public Optional<RestoreTestResult> lastRestoreTest() {
    return restoreTests.isEmpty() ? Optional.empty() : Optional.of(restoreTests.getLast().result());
  }

  /** The latest rates. A restored set begins with those of its predecessor. */
  public RestoreRates rates() {
    return restoreTests.isEmpty() ? RestoreRates.UNMEASURED : restoreTests.getLast().rates();
  }

  /**
   * The times that can't be restored if these snapshots are damaged. A restore falls back to an
   * older base backup, but not to a replaced save of a segment.
   */
  public List<Window> dependingOn(List<String> damaged) {
    List<Window> lost = new ArrayList<>();
    for (String set : sets()) {
      Backups used = new Backups(only(set).copies, segments(set));
      lost.addAll(Window.without(used.windows(), used.without(damaged).windows()));
    }
    return Window.merged(lost);
  }

  /** The backups of one replica set. */
  public Backups only(String set) {
    return ofSets(set::equals);
  }

  private Backups ofSets(Predicate<String> wanted) {
    return new Backups(
        copies.stream().filter(copy -> wanted.test(copy.set())).toList(),
        segments.stream().filter(segment -> wanted.test(segment.set())).toList(),
        restoreTests.stream().filter(restoreTest -> wanted.test(restoreTest.set())).toList());
  }

  /** These backups and those of the others that they lack. */
  public Backups union(Backups others) {
    return new Backups(
        Stream.concat(copies.stream(), others.copies.stream()).distinct().toList(),
        Stream.concat(segments.stream(), others.segments.stream()).distinct().toList(),
        Stream.concat(restoreTests.stream(), others.restoreTests.stream()).distinct().toList());
  }

  /** The IDs of all snapshots. The result of a restore test that was not saved has none. */
  public List<String> ids() {
    return Stream.of(
            copies.stream().map(BaseBackup::id),
            segments.stream().map(OplogSegment::id),
            restoreTests.stream().map(Verification::id))
        .flatMap(Function.identity())
        .filter(id -> !id.isEmpty())
        .toList();
  }

  /** All replica sets of which a second can be restored, the oldest first. */
  public List<EarlierSet> restorable() {
    return earlier("");
  }

  /** The other replica sets of which a second can be restored, the oldest first. */
  public List<EarlierSet> earlier(String current) {
    List<EarlierSet> earlier = new ArrayList<>();
    for (String set : sets()) {
      List<Window> windows = set.equals(current) ? List.of() : only(set).windows();
      if (!windows.isEmpty()) {
        earlier.add(
            new EarlierSet(set, new Window(windows.getFirst().from(), windows.getLast().to())));
      }
    }
    return List.copyOf(earlier);
  }

  /** These backups without those of these names. */
  public Backups without(List<String> names) {
    Set<String> ids = new HashSet<>(names);
    return new Backups(
        copies.stream().filter(copy -> !ids.contains(copy.id())).toList(),
        segments.stream().filter(segment -> !ids.contains(segment.id())).toList(),
        restoreTests.stream().filter(restoreTest -> !ids.contains(restoreTest.id())).toList());
  }

  /**
   * The plans that restore everything up to the end of a second, the one with the newest base
   * backup first. There is none if the second is not available.
   */
  public List<RecoveryPlan> plans(long second) {
    return plans(Limit.endOf(second));
  }

  /**
   * The same for any limit. A base backup from later in the limit's second is not used.
   *
   * <p>Two replica sets can cover the same time with different data. So all plans are of one set:
   * that which the limit names, or else the only one in service.
   */
  public List<RecoveryPlan> plans(Limit limit) {
    ServiceTimes service = new ServiceTimes(this);
    Predicate<String> isMeant =
        set ->
            limit.set().isPresent()
                ? limit.set().get().equals(set)
                : service.alone(set).stream().anyMatch(it -> it.has(limit.second()));
    List<String> meant = sets().stream().filter(isMeant).toList();
    Function<BaseBackup, OplogIndex> archives = archives();
    return copies.reversed().stream()
        .filter(copy -> meant.contains(copy.set()) && limit.includes(copy.at()))
        .flatMap(copy -> archives.apply(copy).plan(copy, limit).stream())
        .limit(MOST_PLANS)
        .toList();
  }

  /** The replica sets that have a base backup, the oldest first. */
  private List<String> sets() {
    return copies.stream().map(BaseBackup::set).distinct().toList();
  }

  /**
   * The plan that brings a base backup to a later time; empty if the archive has a gap before that.
   */
  public Optional<RecoveryPlan> plan(BaseBackup copy, Limit limit) {
    return archive(copy.set()).plan(copy, limit);
  }

  /** What stays of a daily, weekly or monthly base backup; empty if it can't be restored. */
  public Optional<RecoveryPlan> keptWith(BaseBackup copy, ZoneId zone, boolean isSharded) {
    return Expiry.kept(archive(copy.set()), copy, zone, isSharded)
        .filter(it -> it.limit().includes(copy.at()));
  }

  /** The last entry to which the archive can bring a base backup. */
  public OpTime reach(BaseBackup copy) {
    return archive(copy.set()).reach(copy.at());
  }

  /** The last complete second to which the archive can bring a base backup. */
  public long lastSecond(BaseBackup copy) {
    return archive(copy.set()).lastSecond(copy.at());
  }

  private OplogIndex archive(String set) {
    return new OplogIndex(of(set).toList());
  }

  /** The archive of each base backup's set, which is indexed only once. */
  private Function<BaseBackup, OplogIndex> archives() {
    Map<String, OplogIndex> known = new HashMap<>();
    return copy -> known.computeIfAbsent(copy.set(), this::archive);
  }

  private Stream<OplogSegment> of(String set) {
    return segments.stream().filter(segment -> segment.set().equals(set));
  }

  /** The seconds that can be restored without a choice between replica sets. */
  public List<Window> clearWindows() {
    ServiceTimes service = new ServiceTimes(this);
    List<Window> clear = new ArrayList<>();
    for (String set : sets()) {
      List<Window> covered = only(set).windows();
      clear.addAll(Window.without(covered, Window.without(covered, service.alone(set))));
    }
    return Window.merged(clear);
  }

  /** The rest of the {@link #windows}, in order. */
  public List<UnclearTime> unclear() {
    ServiceTimes service = new ServiceTimes(this);
    List<Window> clear = clearWindows();
    return sets().stream()
        .flatMap(set ->
            Window.without(only(set).windows(), clear).stream()
                .map(it -> new UnclearTime(set, it, service.rivals(set, it))))
        .sorted(Comparator.comparingLong(it -> it.seconds().from()))
        .toList();
  }

  /** The seconds that any replica set covers. The last second of an oplog may not be complete. */
  public List<Window> windows() {
    Function<BaseBackup, OplogIndex> archives = archives();
    return Window.merged(
        copies.stream()
            .map(
                copy -> new Window(copy.at().seconds(), archives.apply(copy).lastSecond(copy.at())))
            .filter(window -> window.to() >= window.from())
            .toList());
  }

  /** The newest archived entry of a set. */
  public Optional<OpTime> archived(String set) {
    return of(set).map(OplogSegment::to).max(Comparator.naturalOrder());
  }

  /**
   * The entry from which a member in this term continues the archive; empty if there is none.
   *
   * <p>After a standby's promotion, the old site's backups can end with writes that the set has
   * lost. The member lacks the last of them, so the archive gets a gap, which separates the two
   * histories and calls for a base backup. If only a base backup has such writes, its entry must be
   * the one that is looked for. Otherwise a segment of the new history would seem to continue it.
   */
  public Optional<OpTime> resumePoint(String set, long term) {
    Optional<OpTime> beforePromotion =
        newest(set)
            .map(BaseBackup::at)
            .filter(it -> StandbyPromotion.epoch(it.term()) < StandbyPromotion.epoch(term));
    return Stream.concat(archived(set).stream(), beforePromotion.stream())
        .max(Comparator.naturalOrder());
  }

  /** The oplog segments of a set that are within no other, the oldest first. */
  public List<OplogSegment> segments(String set) {
    return archive(set).needed();
  }

  /** The newest base backup of a set. */
  public Optional<BaseBackup> newest(String set) {
    return copies.reversed().stream().filter(copy -> copy.set().equals(set)).findFirst();
  }

  /** The plan that brings the base backup before this one to the same state. */
  public Optional<RecoveryPlan> restoreTestOf(BaseBackup copy) {
    OplogIndex archive = archive(copy.set());
    return copies.reversed().stream()
        .filter(other -> other.set().equals(copy.set()) && other.at().compareTo(copy.at()) < 0)
        .flatMap(other -> archive.plan(other, Limit.at(copy.at())).stream())
        .findFirst();
  }

  /** Whether the last restore test of a base backup has validated it, and found it sound. */
  public boolean hasPassed(BaseBackup copy) {
    for (Verification test : restoreTests.reversed()) {
      if (test.set().equals(copy.set()) && test.tested() == copy.at().seconds()) {
        return test.validates() && test.foundSound();
      }
    }
    return false;
  }

  /** The second of the newest base backup of a set that a restore test has a result for, or 0. */
  public long testedThrough(String set) {
    return only(set).restoreTests.stream().mapToLong(Verification::tested).max().orElse(0);
  }

  /**
   * The plan for the restore test of a set's newest base backup. It is empty if that has a result,
   * or can't be tested.
   *
   * @param release that of the set's mongod; empty if it is not known
   */
  public Optional<RecoveryPlan> dueRestoreTest(String set, Optional<MongoVersion> release) {
    return newest(set)
        .filter(it -> it.at().seconds() > testedThrough(set))
        .flatMap(this::restoreTestOf)
        .filter(it -> release.flatMap(it.copy()::needsInsteadOf).isEmpty());
  }

  /**
   * The plans of the restore tests that were due since the last successful one, the oldest first.
   *
   * @param upTo the last base backup that counts
   */
  public List<RecoveryPlan> unverified(BaseBackup upTo) {
    Backups own = only(upTo.set());
    long verified = own.lastSuccess().map(Verification::tested).orElse(0L);
    return own.copies.stream()
        .filter(copy -> copy.at().seconds() > verified && copy.at().compareTo(upTo.at()) <= 0)
        .flatMap(copy -> restoreTestOf(copy).stream())
        .toList();
  }

  private Optional<Verification> lastSuccess() {
    return restoreTests.reversed().stream().filter(Verification::foundSound).findFirst();
  }

  /**
   * The names of what can be deleted without losing a second that is kept: see {@link Expiry}. Of
   * the restore tests, only the last one and the last successful one stay, as long as a base backup
   * from before them does.
   *
   * <p>Nothing of another replica set is ever among them. A new backup replaces an old one only if
   * it has the same data. A StatefulSet that was lost and created again has an empty set, so the
   * backups of the earlier set can be all that is left of its data. Only a person deletes them.
   *
   * @param current the replica set that is being backed up
   * @param zone decides where a day ends
   * @param isSharded whether the set belongs to a sharded cluster
   */
  public List<String> dispensable(
      String current, Instant now, Retention kept, ZoneId zone, boolean isSharded) {
    Backups own = only(current);
    long begin = now.minus(kept.period()).getEpochSecond();
    List<String> witnesses = witnesses(current);
    return Stream.concat(
            new Expiry(own, begin, kept, zone, isSharded)
                .ids().stream().filter(id -> !witnesses.contains(id)),
            own.restoreTests.stream().filter(own::isObsolete).map(Verification::id))
        .toList();
  }

  /**
   * The segments that show that a set was in service at a time that another one covers. Without
   * them, the stopped set would be restored in its place.
   */
  private List<String> witnesses(String set) {
    List<Window> foreign = ofSets(it -> !it.equals(set)).windows();
    if (foreign.isEmpty()) {
      return List.of();
    }
    return segments(set).stream()
        .filter(it -> foreign.stream().anyMatch(window -> window.has(it.to().seconds())))
        .filter(new ServiceTimes(this)::endsWith)
        .map(OplogSegment::id)
        .toList();
  }

  /**
   * Whether a set has a base backup that a retention would have deleted more than a day before the
   * newest one. Another retention must have applied then.
   */
  public boolean outlasts(String set, Retention kept, ZoneId zone) {
    Instant then =
        Instant.ofEpochSecond(newest(set).map(it -> it.at().seconds()).orElse(0L))
            .minus(Duration.ofDays(1));
    List<BaseBackup> older =
        copies.stream().filter(it -> it.at().seconds() <= then.getEpochSecond()).toList();
    Set<String> expired =
        Set.copyOf(new Backups(older, segments).dispensable(set, then, kept, zone));
    return older.stream().anyMatch(it -> expired.contains(it.id()));
  }

  private boolean isObsolete(Verification test) {
    boolean isReplaced =
        !test.equals(restoreTests.getLast()) && !lastSuccess().equals(Optional.of(test));
    // After the tests are turned off, nothing replaces the last one.
    return isReplaced
        || (!copies.isEmpty()
            && test.result().ended().getEpochSecond() < copies.getFirst().at().seconds());
  }

  /** The same for a set that is in no sharded cluster. */
  public List<String> dispensable(String current, Instant now, Retention kept, ZoneId zone) {
    return dispensable(current, now, kept, zone, false);
  }

  /** The same if no base backup is kept beyond a period. */
  public List<String> dispensable(String current, Instant now, Duration kept) {
    return dispensable(current, now, new Retention(kept, 0, 0, 0), ZoneOffset.UTC);
  }
}
