package io.setkeeper.repository.log;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.history.ReplayWork;
import java.nio.ByteBuffer;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.bson.RawBsonDocument;

/**
 * The counter of the {@link ReplayWork} in oplog entries. A replay's time depends mostly on the
 * number of operations, of which one entry can hold thousands. Not thread-safe.
 */
public final class WorkCounter {
  /** An update or a delete reads its document first, and costs about six inserts (measured). */
  private static final int CHANGE = 6;

  private static final int BYTES_PER_INSERT = 4096;

  /** With more seconds, as during an outage of the repository, it counts by ten minutes. */
  private static final int MOST_SECONDS = 7200;

  private static final int COARSE = 600;

  private final NavigableMap<Long, Long> bySecond = new TreeMap<>();
  private OpTime counted = OpTime.NONE;

  /** The work of one entry. */
  public static long of(RawBsonDocument entry) {
    ByteBuffer bytes = entry.getByteBuffer().asNIO();
    return operations(new RawEntry(bytes.array(), bytes.arrayOffset() + bytes.position()))
        + bytes.remaining() / BYTES_PER_INSERT;
  }

  private static long operations(RawEntry entry) {
    if (entry.operation() == 'c' && entry.has("applyOps")) {
      long[] sum = {0};
      entry.forEachOperation(it -> sum[0] += operations(it));
      return sum[0];
    }
    return switch (entry.operation()) {
      case 'i' -> 1;
      case 'u', 'd', 'c' -> CHANGE;
      default -> 0;
    };
  }

  /** Counts an entry, unless it is read a second time. */
  public void add(OpTime at, RawBsonDocument entry) {
    if (at.compareTo(counted) > 0) {
      counted = at;
      bySecond.merge(
          bySecond.size() < MOST_SECONDS ? at.seconds() : at.seconds() / COARSE * COARSE,
          of(entry),
          Long::sum);
    }
  }

  /**
   * The work of a segment, whose first second counts for the one before it. Earlier work is
   * discarded.
   */
  public ReplayWork ofSegment(OpTime from, OpTime to) {
    bySecond.headMap(from.seconds(), true).clear();
    return ReplayWork.of(bySecond.headMap(to.seconds(), true));
  }
}
