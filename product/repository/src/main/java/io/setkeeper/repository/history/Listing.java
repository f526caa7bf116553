package io.setkeeper.repository.history;

import io.setkeeper.core.state.OpTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The backups of a list that is being read.
 *
 * <p>A segment is saved at least every minute, and each save replaces the one before it. If the
 * replaced ones can't be deleted, they become millions. No restore needs them, so only some are
 * kept here. The others are found again when the repository is read after those were deleted.
 */
public final class Listing {
  /** The most replaced segments in memory: the saves of two days, at one a minute. */
  static final int MOST_REPLACED = 3000;

  private record Beginning(String set, OpTime from) {}

  private final List<BaseBackup> copies = new ArrayList<>();
  private final Map<Beginning, OplogSegment> longest = new LinkedHashMap<>();
  private final Map<String, List<OplogSegment>> replaced = new HashMap<>();
  private final List<Verification> restoreTests = new ArrayList<>();

  private int mostReplaced = MOST_REPLACED;

  /** Drops no replaced segment from now on. */
  public void keepAllReplaced() {
    mostReplaced = Integer.MAX_VALUE;
  }

  /** Adds a base backup. */
  public void add(BaseBackup copy) {
    copies.add(copy);
  }

  /** Adds a segment. */
  public void add(OplogSegment segment) {
    longest.merge(new Beginning(segment.set(), segment.from()), segment, this::longer);
  }

  /** Adds a restore test. */
  public void add(Verification restoreTest) {
    restoreTests.add(restoreTest);
  }

  private OplogSegment longer(OplogSegment known, OplogSegment other) {
    boolean stays = other.isWithin(known);
    List<OplogSegment> ofSet = replaced.computeIfAbsent(known.set(), _ -> new ArrayList<>());
    if (ofSet.size() < mostReplaced) {
      ofSet.add(stays ? other : known);
    }
    return stays ? known : other;
  }

  /** What was added. */
  public Backups backups() {
    Stream<OplogSegment> dispensable = replaced.values().stream().flatMap(List::stream);
    return new Backups(
        copies, Stream.concat(longest.values().stream(), dispensable).toList(), restoreTests);
  }
}
