package io.setkeeper.repository.log;

import io.setkeeper.repository.log.OplogEvent.Delivery;
import io.setkeeper.repository.log.OplogEvent.EventType;
import io.setkeeper.repository.log.OplogEvent.Origin;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.bson.BsonTimestamp;

/**
 * The detector of bursts in one kind of write to one collection. The oplog has an entry for each
 * document, and does not say which command wrote it.
 *
 * <p>It is a cumulative sum (CUSUM) test. Each document raises a level, which drains at three times
 * the usual rate, so steady traffic keeps returning it to 0. A run is a burst if its level reaches
 * a threshold. The burst lasts from the write at which the level left 0 to the level's peak.
 *
 * <p>After a minute, a burst's rate becomes the usual rate, so that an application that has started
 * does not hide later bursts. Its documents are counted until that rate collapses.
 */
final class BurstDetector {
  /**
   * The milliseconds after which a burst is sustained, and over which the usual rate is averaged.
   */
  static final long SUSTAINED = 60_000;

  /** The milliseconds without a new peak that end a run. */
  static final long PAUSE = 5_000;

  /** Writes of single documents that continue for longer are an application's traffic. */
  private static final long LONGEST_SCRIPT = 15 * 60_000;

  /** The documents per second below which even a small run is out of the ordinary. */
  private static final double QUIET = 0.2;

  /** The fields of a run's first documents are read, and then those of one in {@link #SAMPLE}. */
  private static final int ALL_SAMPLED = 1_000;

  private static final int SAMPLE = 61;
  private static final int UNUSUAL = 3;
  private static final int COLLAPSE = 10;

  /** The longest time between recurring bursts. The TTL monitor runs every minute. */
  private static final long RECURRENCE = 150_000;

  private static final int BEFORE_RECURRING = 3;

  /** Consecutive writes. */
  private static final class Run {
    final BsonTimestamp first;
    final long began;
    BsonTimestamp last;
    long ended;
    long count;
    final Set<String> fields = new LinkedHashSet<>();

    Run(BsonTimestamp first, long began) {
      this.first = first;
      this.last = first;
      this.began = began;
      this.ended = began;
    }

    void extend(BsonTimestamp to, long millis, long documents) {
      last = to;
      ended = millis;
      count += documents;
    }

    double rate() {
      return count * 1000.0 / Math.max(1, ended - began);
    }
  }

  private final EventType type;
  private final String namespace;
  private final Delivery delivery;
  private final boolean isBulk;
  private final long minimum;
  private final Consumer<OplogEvent> out;

  /** Documents per second, outside bursts. */
  private double usualRate;

  private Optional<Run> run = Optional.empty();
  private double level;
  private double peak;
  private long sincePeak;
  private long lastWrite;
  private long lastTick;

  private Optional<Run> sustained = Optional.empty();
  private double rateBeforeSustained;
  private long checked;
  private long countWhenChecked;

  private long lastBurst;
  private int similarBursts;
  private double typicalCount;

  /**
   * Creates a detector.
   *
   * @param delivery single writes are an application's usual traffic, and need to be more and
   *     faster
   * @param minimum the fewest documents in a burst of bulk writes
   */
  BurstDetector(
      EventType type, String namespace, Delivery delivery, long minimum, Consumer<OplogEvent> out) {
    this.type = type;
    this.namespace = namespace;
    this.delivery = delivery;
    this.isBulk = delivery != Delivery.SINGLE;
    this.minimum = isBulk ? minimum : 10 * minimum;
    this.out = out;
  }

  /**
   * Counts the documents of a write, or of a transaction that spans several entries.
   *
   * @param fields those that it has changed. Reading them is slow, so only a sample is asked.
   */
  void add(
      BsonTimestamp first,
      BsonTimestamp last,
      long now,
      long documents,
      Supplier<List<String>> fields) {
    // The slow drain keeps the start of a command that stalls after its first document.
    level -= ((isBulk ? 0.5 : 20) + UNUSUAL * usualRate) * (now - lastWrite) / 1000;
    lastWrite = now;
    if (level <= 0) {
      endRun();
    }
    if (run.isEmpty()) {
      run = Optional.of(new Run(first, now));
    }
    level += (double) documents;
    sincePeak += documents;
    sample(run.get(), fields);
    if (level > peak) {
      peak = level;
      run.get().extend(last, now, sincePeak);
      sincePeak = 0;
    }
    if (sustained.isPresent()) {
      sustained.get().extend(last, now, documents);
    }
  }

  private void sample(Run current, Supplier<List<String>> fields) {
    boolean isSampled = current.count < ALL_SAMPLED || (current.count + sincePeak) % SAMPLE == 0;
    if (isSampled
        && (isBulk || 2 * level > (double) minimum)
        && current.fields.size() < OplogEvent.MOST_FIELDS) {
      current.fields.addAll(fields.get());
    }
  }

  /** Advances the time. It is called before the first write of each second. */
  void tick(long now) {
    if (run.isPresent() && now - run.get().ended > PAUSE) {
      endRun();
    }
    if (!isBurst()) {
      usualRate *= Math.exp((double) (lastTick - now) / SUSTAINED);
    }
    lastTick = now;
    if (isBurst() && now - run.orElseThrow().began > SUSTAINED) {
      sustain(run.orElseThrow(), now);
    } else if (sustained.isPresent() && now - checked > PAUSE) {
      double rate = (sustained.get().count - countWhenChecked) * 1000.0 / (now - checked);
      checked = now;
      countWhenChecked = sustained.get().count;
      if ((rate - rateBeforeSustained) * COLLAPSE < sustained.get().rate()) {
        endSustained(now - sustained.get().began > LONGEST_SCRIPT);
        usualRate = rateBeforeSustained;
      }
    }
  }

  private void sustain(Run burst, long now) {
    endSustained(true);
    rateBeforeSustained = usualRate;
    burst.count += sincePeak;
    sustained = Optional.of(burst);
    usualRate = burst.rate();
    checked = now;
    countWhenChecked = burst.count;
    reset();
  }

  /** Reports the bursts in progress. */
  void finish() {
    endRun();
    endSustained(true);
  }

  private void endSustained(boolean isLasting) {
    sustained.ifPresent(it -> report(it, isLasting && !isBulk ? Origin.ROUTINE : Origin.CLIENT));
    sustained = Optional.empty();
  }

  /** Whether nothing that it has seen matters any more. */
  boolean isIdle(long now) {
    return run.isEmpty() && sustained.isEmpty() && now - lastWrite > RECURRENCE;
  }

  private boolean isBurst() {
    return Math.ceil(peak) >= (double) minimum + Math.floor(usualRate);
  }

  private void endRun() {
    if (isBurst()) {
      Run burst = run.orElseThrow();
      report(burst, recurs(burst) ? Origin.ROUTINE : Origin.CLIENT);
    } else if (run.isPresent()) {
      if (isBulk && usualRate < QUIET) {
        report(run.get(), Origin.MINOR);
      }
      usualRate += (run.get().count + sincePeak) * 1000.0 / SUSTAINED;
    }
    reset();
  }

  private void reset() {
    run = Optional.empty();
    level = 0;
    peak = 0;
    sincePeak = 0;
  }

  private boolean recurs(Run burst) {
    similarBursts = burst.began - lastBurst > RECURRENCE ? 0 : similarBursts;
    lastBurst = burst.ended;
    if (similarBursts > 0 && (double) burst.count > UNUSUAL * typicalCount) {
      // It takes several large bursts to make their size typical.
      typicalCount *= 1.25;
      return false;
    }
    similarBursts++;
    typicalCount +=
        ((double) burst.count - typicalCount) / Math.min(similarBursts, BEFORE_RECURRING);
    return similarBursts > BEFORE_RECURRING;
  }

  private void report(Run burst, Origin origin) {
    out.accept(
        new OplogEvent(
            type,
            namespace,
            burst.first,
            burst.last,
            burst.count,
            "",
            origin,
            Optional.of(delivery),
            List.copyOf(burst.fields)));
  }
}
