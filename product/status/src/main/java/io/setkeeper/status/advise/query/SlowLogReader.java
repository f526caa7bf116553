package io.setkeeper.status.advise.query;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.setkeeper.manifests.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;

/**
 * Reads one log. It looks only at the time and the message ID at the start of each line, and parses
 * only the lines of slow operations.
 */
final class SlowLogReader {
  /** mongod truncates each attribute at 10 kB, unless {@code maxLogSizeKB} is raised. */
  static final int MAX_LINE = 1 << 20;

  static final int MAX_SHAPES = 2000;
  private static final int MAX_CONNECTIONS = 2000;
  private static final int HEAD = 128;
  private static final byte[] START = "{\"t\":{\"$date\":\"".getBytes(US_ASCII);
  private static final byte[] SLOW_QUERY = "51803,".getBytes(US_ASCII);
  private static final int MINUTE = "2027-01-04T01:09:".length();
  private static final int ZONE = "2027-01-04T01:09:44.931".length();
  private static final Set<String> BULK_WRITES = Set.of("update", "delete", "bulkWrite");

  /** The slow statements of a write command that has not been logged yet. */
  private record Statements(SlowShape last, SlowTotals totals) {}

  private final String member;
  private final long since;
  private final Map<QueryShape, SlowShape> shapes = new HashMap<>();
  private final Map<String, Statements> statements = new HashMap<>();
  private final byte[] buffer = new byte[MAX_LINE];
  private byte[] minute = new byte[MINUTE];
  private long minuteMillis = -1;
  private long first = Long.MAX_VALUE;
  private long last = -1;
  private long omitted;

  SlowLogReader(String member, Instant since) {
    this.member = member;
    this.since = since.isBefore(Instant.EPOCH) ? 0 : since.toEpochMilli();
  }

  SlowLog read(InputStream log) throws IOException {
    int end = 0;
    boolean isTooLong = false;
    for (int count; (count = log.read(buffer, end, buffer.length - end)) >= 0; ) {
      int start = 0;
      int filled = end + count;
      for (int i = newline(end, filled); i < filled; i = newline(i + 1, filled)) {
        if (!isTooLong) {
          line(start, i);
        }
        isTooLong = false;
        start = i + 1;
      }
      end = filled - start;
      if (end == buffer.length) {
        if (!isTooLong) {
          line(0, end);
        }
        isTooLong = true;
        end = 0;
      } else if (start > 0) {
        System.arraycopy(buffer, start, buffer, 0, end);
      }
    }
    if (!isTooLong) {
      line(0, end);
    }
    Instant from = Instant.ofEpochMilli(Math.max(first, since));
    return new SlowLog(
        List.copyOf(shapes.values()),
        last < since
            ? Map.of()
            : Map.of(member, new SlowLog.Period(from, Instant.ofEpochMilli(last))),
        omitted);
  }

  private int newline(int from, int to) {
    byte[] bytes = buffer;
    int i = from;
    while (i < to && bytes[i] != '\n') {
      i++;
    }
    return i;
  }

  private void line(int from, int end) {
    int start = find(START, from, end);
    long time = start < 0 ? -1 : time(start + START.length, end);
    if (time < 0) {
      return;
    }
    first = Math.min(first, time);
    last = Math.max(last, time);
    int id = time < since ? -1 : find(SLOW_QUERY, start + START.length + ZONE, end);
    if (id < 0 || buffer[id - 1] != ':' || buffer[id - 3] != 'd') {
      return;
    }
    try (JsonParser json = Json.MAPPER.createParser(buffer, start, end - start)) {
      SlowEntry entry = new SlowEntry(json, time);
      entry.shape(member).ifPresent(it -> count(entry, it));
    } catch (JacksonException _) {
      // Its message would quote the line.
      omitted++;
    }
  }

  /** Where the text is, within the next few bytes; -1 if it is not there. */
  private int find(byte[] text, int from, int end) {
    int limit = Math.min(from + HEAD, end - text.length);
    for (int i = from; i <= limit; i++) {
      if (buffer[i] == text[0] && Arrays.equals(buffer, i, i + text.length, text, 0, text.length)) {
        return i;
      }
    }
    return -1;
  }

  /** Milliseconds since 1970, or -1. Parsing is slow, so it happens only once for each minute. */
  private long time(int at, int end) {
    if (end - at < ZONE + "+00:00".length()) {
      return -1;
    }
    int millis = 0;
    for (int i = at + MINUTE; i < at + ZONE; i++) {
      if (buffer[i] >= '0' && buffer[i] <= '9') {
        millis = millis * 10 + buffer[i] - '0';
      } else if (i != at + MINUTE + 2) {
        return -1;
      }
    }
    if (minuteMillis < 0 || !Arrays.equals(buffer, at, at + MINUTE, minute, 0, MINUTE)) {
      String text = new String(buffer, at, ZONE + (buffer[at + ZONE] == 'Z' ? 1 : 6), US_ASCII);
      try {
        minuteMillis = OffsetDateTime.parse(text).toInstant().toEpochMilli() - millis;
      } catch (DateTimeParseException _) {
        return -1;
      }
      minute = Arrays.copyOfRange(buffer, at, at + MINUTE);
    }
    return minuteMillis + millis;
  }

  /**
   * mongod logs each slow statement of a write, and then the command, whose figures include them.
   * The rest, such as the wait for the write concern, is added to the last statement's shape.
   */
  private void count(SlowEntry entry, SlowShape shape) {
    Statements before = statements.remove(entry.connection());
    SlowShape counted = shape;
    if (entry.isStatement()) {
      if (statements.size() >= MAX_CONNECTIONS) {
        statements.clear();
      }
      SlowTotals sum = before == null ? shape.totals() : before.totals().plus(shape.totals());
      statements.put(entry.connection(), new Statements(shape, sum));
    } else if (before != null && BULK_WRITES.contains(shape.query().operation())) {
      counted =
          new SlowShape(
              before.last().query(),
              shape.applications(),
              shape.members(),
              Map.of(before.last().plan(), shape.totals().beyond(before.totals())));
    }
    shapes.merge(counted.query(), counted, SlowShape::plus);
    if (shapes.size() > MAX_SHAPES) {
      dropCheapest();
    }
  }

  private void dropCheapest() {
    long[] times =
        shapes.values().stream().mapToLong(it -> it.time().toMillis()).sorted().toArray();
    for (SlowShape shape : List.copyOf(shapes.values())) {
      if (shapes.size() > MAX_SHAPES / 2 && shape.time().toMillis() <= times[MAX_SHAPES / 2]) {
        omitted += shape.count();
        shapes.remove(shape.query());
      }
    }
  }
}
