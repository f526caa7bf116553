package io.setkeeper.repository.history;

import io.setkeeper.core.state.OpTime;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The time of the last entry that a restore applies.
 *
 * @param second the seconds of its timestamp, since 1970
 * @param increment its number within the second
 * @param set the {@code replicaSetId} that the user has chosen; empty for the set in service
 */
public record Limit(long second, long increment, Optional<String> set) {
  private static final long LAST = 0xFFFF_FFFFL;
  private static final Pattern BEFORE =
      Pattern.compile("(?i)before: ?([0-9]{1,10}) ?, ?([0-9]{1,10})");

  private static final Pattern WITH_SET = Pattern.compile("(.+)/([0-9a-f]{24})");

  /** A limit for the replica set that was in service. */
  public Limit(long second, long increment) {
    this(second, increment, Optional.empty());
  }

  /** The same time of the replica set that a text {@code TIME/ID} names, if it names one. */
  public Limit withSetOf(String text) {
    Matcher parts = WITH_SET.matcher(text);
    return parts.matches() ? new Limit(second, increment, Optional.of(parts.group(2))) : this;
  }

  /** The time in a text {@code TIME/ID}; any other text is returned as it is. */
  public static String withoutSet(String text) {
    Matcher parts = WITH_SET.matcher(text);
    return parts.matches() ? parts.group(1) : text;
  }

  /** Parses an {@link #argument}; empty for any other text. */
  public static Optional<Limit> parse(String text) {
    String time = withoutSet(text);
    Optional<Limit> limit =
        time.matches("@[0-9]{1,11}")
            ? Optional.of(endOf(Long.parseLong(time.substring(1))))
            : parseBefore(time);
    return limit.map(it -> it.withSetOf(text));
  }

  /** The end of a second: everything that was written in it counts. */
  public static Limit endOf(long second) {
    return new Limit(second, LAST);
  }

  /** Up to this entry. */
  public static Limit at(OpTime entry) {
    return new Limit(entry.seconds(), entry.increment());
  }

  /**
   * Directly before the entry with this timestamp, whose increment is at least 1. No entry needs to
   * have either timestamp, so the same limit applies to all parts of a sharded cluster.
   */
  public static Limit before(long second, long increment) {
    return new Limit(second, increment - 1);
  }

  /** Parses {@code before:SECONDS,INCREMENT}; empty for any other text. */
  public static Optional<Limit> parseBefore(String text) {
    Matcher parts = BEFORE.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    long second = Long.parseLong(parts.group(1));
    long increment = Long.parseLong(parts.group(2));
    return second <= LAST && increment >= 1 && increment <= LAST
        ? Optional.of(before(second, increment))
        : Optional.empty();
  }

  /** Whether all entries of its second count. */
  public boolean isEndOfSecond() {
    return increment == LAST;
  }

  /** Whether its second says everything about it. */
  public boolean isPlainSecond() {
    return isEndOfSecond() && set.isEmpty();
  }

  /** The value of {@code --to} that means this limit. */
  public String argument() {
    return (isEndOfSecond() ? "@" + second : "before:" + second + "," + (increment + 1))
        + set.map("/"::concat).orElse("");
  }

  /** Whether a restore applies this entry. */
  public boolean includes(OpTime entry) {
    return entry.seconds() < second
        || (entry.seconds() == second && entry.increment() <= increment);
  }

  /** Whether an oplog that ends with this entry has everything up to the limit. */
  public boolean isReachedBy(OpTime last) {
    return last.seconds() > second || (last.seconds() == second && last.increment() >= increment);
  }
}
