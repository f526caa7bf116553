package io.setkeeper.repository.history;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.testkit.Any;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The oplog of a replica set with some base backups and some archived segments. Entries are
 * numbered. Two are written in each second, and the term changes now and then.
 *
 * @param copies the last entry of each
 * @param segments the first and the last entry of each
 */
record AnyHistory(List<Integer> copies, List<Range> segments) {
  static final int ENTRIES = 24;
  static final String SET = "6b06ee4c1e690628ad44c896";
  private static final long BEGIN = 1_797_000_000L;

  record Range(int from, int to) {}

  static AnyHistory of(Any any) {
    return new AnyHistory(any.list(0, 4, AnyHistory::entry), any.list(0, 8, AnyHistory::range));
  }

  static int entry(Any any) {
    return any.number(0, ENTRIES - 1);
  }

  private static Range range(Any any) {
    int from = entry(any);
    return new Range(from, Math.min(ENTRIES - 1, from + any.number(0, 9)));
  }

  static OpTime position(int entry) {
    return new OpTime(1 + entry / 7, second(entry), 1 + entry % 2);
  }

  static long second(int entry) {
    return BEGIN + entry / 2;
  }

  Backups backups() {
    List<BaseBackup> saved = new ArrayList<>();
    copies.forEach(at -> saved.add(new BaseBackup("copy-" + saved.size(), SET, position(at))));
    List<OplogSegment> archived = new ArrayList<>();
    segments.forEach(range ->
        archived.add(
            new OplogSegment(
                "oplog-" + archived.size(), SET, position(range.from), position(range.to))));
    return new Backups(saved, archived);
  }

  /**
   * Whether the archive shows that nothing is missing between two entries: some segment has each
   * entry together with the next one.
   */
  boolean isWhole(int from, int to) {
    return IntStream.range(from, to)
        .allMatch(i -> segments.stream().anyMatch(range -> range.from <= i && i < range.to));
  }

  /** Whether a second can be restored: a base backup is old enough, and the archive goes beyond. */
  boolean isRestorable(long second) {
    int next = (int) (second - BEGIN + 1) * 2; // the first entry of the next second
    return next < ENTRIES
        && copies.stream().anyMatch(at -> second(at) <= second && isWhole(at, next));
  }
}
