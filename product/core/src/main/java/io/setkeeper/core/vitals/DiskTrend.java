package io.setkeeper.core.vitals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The recent samples of a volume's use, and the growth that they show.
 *
 * <p>Only sustained growth counts. A period is split into three parts, and its growth is that of
 * the slowest part, so one import or index build predicts nothing. The result is the greater growth
 * of two periods: three hours reveal a runaway writer, and three days a nightly job.
 */
public final class DiskTrend {
  public static final DiskTrend EMPTY = new DiskTrend(List.of());

  /** The minimum time between two samples. */
  public static final Duration INTERVAL = Duration.ofMinutes(10);

  private static final Duration SHORTEST = Duration.ofHours(1);
  private static final Duration RECENT = Duration.ofHours(3);
  private static final Duration LONGEST = Duration.ofDays(3);
  private static final int PARTS = 3;

  private record Sample(Instant time, long usedBytes) {
    long bytesPerDayUntil(Sample later) {
      double days =
          (double) Duration.between(time, later.time).toSeconds() / Duration.ofDays(1).toSeconds();
      return Math.round((later.usedBytes - usedBytes) / days);
    }
  }

  private final List<Sample> samples;

  private DiskTrend(List<Sample> samples) {
    this.samples = samples;
  }

  private boolean isSampleDue(Instant now) {
    return samples.isEmpty() || !now.isBefore(samples.getLast().time().plus(INTERVAL));
  }

  /** Adds a sample if {@link #INTERVAL} has passed since the last one. */
  public DiskTrend with(Instant now, long usedBytes) {
    return isSampleDue(now)
        ? new DiskTrend(
            Stream.concat(since(now.minus(LONGEST)), Stream.of(new Sample(now, usedBytes)))
                .toList())
        : this;
  }

  /** The growth, which is never negative; empty until the samples cover an hour. */
  public OptionalLong bytesPerDay() {
    if (samples.isEmpty()) {
      return OptionalLong.empty();
    }
    return Stream.of(samples, since(samples.getLast().time().minus(RECENT)).toList())
        .filter(period -> period.size() > PARTS)
        .filter(period -> !period.getFirst().time().plus(SHORTEST).isAfter(period.getLast().time()))
        .mapToLong(DiskTrend::sustainedGrowth)
        .max();
  }

  private Stream<Sample> since(Instant start) {
    return samples.stream().filter(sample -> !sample.time().isBefore(start));
  }

  private static long sustainedGrowth(List<Sample> period) {
    int last = period.size() - 1;
    long slowest = Long.MAX_VALUE;
    for (int part = 0; part < PARTS; part++) {
      Sample start = period.get(last * part / PARTS);
      slowest = Math.min(slowest, start.bytesPerDayUntil(period.get(last * (part + 1) / PARTS)));
    }
    return Math.max(0, slowest);
  }
}
