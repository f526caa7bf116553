package io.setkeeper.core.stall;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The latest times at which a set has changed its primary because of a disk. Each sidecar publishes
 * those that it knows on its pod, and adopts those of the others. So they outlast a change of the
 * primary, and the loss of any one pod.
 *
 * @param times the newest first, in whole seconds
 */
public record DiskFailovers(List<Instant> times) {
  public static final DiskFailovers NONE = new DiskFailovers(List.of());

  /** The limit, as messages state it. */
  public static final String LIMIT_TEXT =
      "the set has changed its primary twice within an hour because of a disk";

  private static final int LIMIT = 2;
  private static final Duration PERIOD = Duration.ofHours(1);

  public DiskFailovers {
    times =
        times.stream()
            .map(it -> it.truncatedTo(ChronoUnit.SECONDS))
            .distinct()
            .sorted((a, b) -> b.compareTo(a))
            .limit(LIMIT + 1)
            .toList();
  }

  /** These and others, as far as they count now. A time far ahead is that of a wrong clock. */
  public DiskFailovers and(List<Instant> others, Instant now) {
    if (times.isEmpty() && others.isEmpty()) {
      return this;
    }
    return new DiskFailovers(
        Stream.concat(times.stream(), others.stream())
            .filter(it -> Duration.between(it, now).abs().compareTo(PERIOD) < 0)
            .toList());
  }

  /** These with the failover for a fault, which counts once however many elections it takes. */
  DiskFailovers after(MemberCondition fault, Instant now) {
    return times.stream().allMatch(fault.since()::isAfter) ? and(List.of(now), now) : this;
  }

  /** Whether the limit was reached before this fault began. */
  public boolean limit(MemberCondition fault) {
    return times.stream().filter(fault.since()::isAfter).count() >= LIMIT;
  }

  /** The value of the annotation. */
  public String text() {
    return times.stream().map(Instant::toString).collect(Collectors.joining(","));
  }

  /** Reads the annotation. Any other text counts as none. */
  public static DiskFailovers parse(String text) {
    try {
      return text.isEmpty()
          ? NONE
          : new DiskFailovers(Stream.of(text.split(",")).map(Instant::parse).toList());
    } catch (DateTimeParseException _) {
      return NONE;
    }
  }
}
