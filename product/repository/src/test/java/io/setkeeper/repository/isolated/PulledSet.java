package io.setkeeper.repository.isolated;

import io.setkeeper.core.backup.Retention;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.CopyPlan;
import io.setkeeper.repository.history.Description;
import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.history.StoredSet;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A set that makes backups, and an isolated repository that pulls them, in virtual time. A
 * snapshot's ID is also its content. Its copy has the prefix {@code copy-}.
 */
final class PulledSet {
  static final String OF = "shop/mongo";
  static final String SET = "rs";
  static final long HOUR = 3600;
  static final long DAY = 24 * HOUR;
  private static final String COPY = "copy-";

  long now = Instant.parse("2027-01-01T00:00:00Z").getEpochSecond();
  StoredSet source = new StoredSet(OF, Backups.NONE, List.of());
  StoredSet own = source;
  Retention keep;
  Retention sourceKeep;
  PullState state = PullState.first(Instant.ofEpochSecond(now));
  final Map<String, Long> receipts = new HashMap<>();
  private long segmentStart = now;
  private long lastBaseBackup;

  PulledSet(String sourceKeep, String keep) {
    this.sourceKeep = Retention.parse(sourceKeep);
    this.keep = Retention.parse(keep);
  }

  static OpTime at(long second) {
    return new OpTime(1, second, 1);
  }

  /** Lets time pass, in which the set archives, takes a base backup each day, and cleans up. */
  void run(long seconds) {
    now += seconds;
    add(new OplogSegment("oplog-" + now, SET, at(segmentStart), at(now)));
    if (now - segmentStart >= 6 * HOUR) {
      segmentStart = now;
    }
    if (now - lastBaseBackup >= DAY) {
      lastBaseBackup = now;
      add(new BaseBackup("base-" + now, SET, at(now - 60)));
      add(new Description("description-" + now, SET, 0, now, "real", Optional.empty()));
    }
    delete(source.backups().dispensable(SET, time().toInstant(), sourceKeep, ZoneOffset.UTC));
    delete(source.descriptionsOf(SET).dispensable(source.backups().windows()));
  }

  void add(BaseBackup copy) {
    source = new StoredSet(OF, source.backups().plus(copy), source.descriptions());
  }

  void add(OplogSegment segment) {
    source = new StoredSet(OF, source.backups().plus(segment), source.descriptions());
  }

  void add(Description description) {
    source =
        new StoredSet(
            OF,
            source.backups(),
            Stream.concat(source.descriptions().stream(), Stream.of(description)).toList());
  }

  void delete(List<String> ids) {
    source = source.filter(id -> !ids.contains(id));
  }

  /** Checks the source and copies what is missing. Returns the number of copied snapshots. */
  int pull() {
    state = check().next();
    List<String> missing = plan().missing();
    StoredSet arrived = source.filter(missing::contains);
    List<Description> descriptions = new ArrayList<>(own.descriptions());
    arrived
        .descriptions()
        .forEach(it ->
            descriptions.add(
                new Description(
                    COPY + it.id(), it.set(), it.since(), it.saved(), it.digest(), it.release())));
    Backups copies =
        new Backups(
            arrived.backups().copies().stream()
                .map(it -> new BaseBackup(COPY + it.id(), it.set(), it.at()))
                .toList(),
            arrived.backups().segments().stream()
                .map(it -> new OplogSegment(COPY + it.id(), it.set(), it.from(), it.to()))
                .toList());
    own = new StoredSet(OF, own.backups().union(copies), descriptions);
    missing.forEach(id -> receipts.put(COPY + id, now));
    return missing.size();
  }

  /** Applies the retention, even to a source that looks suspicious. */
  void expire() {
    Set<String> expired = Set.copyOf(plan().expired());
    own = own.filter(id -> !expired.contains(id));
    receipts.keySet().removeAll(expired);
  }

  /** Lets the set run, with a pull and an expiry after each step. */
  void runAndPull(long seconds, long step) {
    for (long end = now + seconds; now < end; ) {
      run(step);
      var _ = pull();
      expire();
    }
  }

  SourceCheck check() {
    return new SourceCheck(side(source), new TreeMap<>(), side(own), state, time().toInstant());
  }

  PullPlan plan() {
    return new PullPlan(side(source), received(), keep, time());
  }

  ReceivedBackups received() {
    return new ReceivedBackups(side(own), receipts, Optional.of(state));
  }

  private ZonedDateTime time() {
    return Instant.ofEpochSecond(now).atZone(ZoneOffset.UTC);
  }

  static CopyPlan.Side side(StoredSet... sets) {
    return new CopyPlan.Side(
        List.of(sets),
        Stream.of(sets)
            .flatMap(it ->
                Stream.of(
                        it.backups().ids(),
                        it.descriptions().stream().map(Description::id).toList(),
                        it.topologies())
                    .flatMap(List::stream))
            .collect(
                Collectors.toMap(
                    id -> id, id -> new CopyPlan.Content(id.replace(COPY, ""), 1), (a, _) -> a)));
  }
}
