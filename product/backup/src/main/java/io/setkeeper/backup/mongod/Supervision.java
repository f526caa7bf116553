package io.setkeeper.backup.mongod;

import io.setkeeper.backup.oplog.Entries;
import io.setkeeper.backup.oplog.LaterEntries;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.bson.RawBsonDocument;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The limits of the mongods on copied files, and the receiver of their progress. */
public final class Supervision {
  private static final Logger LOG = LoggerFactory.getLogger(Supervision.class);
  private static final Duration PATIENCE = Duration.ofMinutes(30);
  private static final Duration EVERY = Duration.ofSeconds(30);

  private final Consumer<String> progress;
  private final Duration patience;
  private final Duration every;
  private long told = System.nanoTime();
  private Supplier<String> step = () -> "Waiting for the temporary mongod";

  /**
   * Names the limits.
   *
   * @param patience the time without progress after which a mongod is ended
   * @param every the shortest time between two lines of progress
   */
  Supervision(Consumer<String> progress, Duration patience, Duration every) {
    this.progress = progress;
    this.patience = patience;
    this.every = every;
  }

  /** The usual limits, with a line of progress twice a minute. */
  public static Supervision telling(Consumer<String> progress) {
    return new Supervision(progress, PATIENCE, EVERY);
  }

  /** The same, with the progress in the log. */
  public static Supervision logging() {
    return telling(line -> LOG.info("{}", line));
  }

  Duration patience() {
    return patience;
  }

  /** Passes a line on. */
  void tell(String line) {
    progress.accept(line);
  }

  /** The same entries. Their reader's progress is passed on. */
  public LaterEntries counting(LaterEntries later) {
    return (after, to) -> {
      AtomicLong count = new AtomicLong();
      return later.read(after, to.andThen(entry -> tellFetched(entry, count.incrementAndGet())));
    };
  }

  private void tellFetched(RawBsonDocument entry, long number) {
    tellSometimes(() ->
        "Fetched %d entries of the oplog, up to %s"
            .formatted(number, Entries.position(entry).words()));
  }

  /** Passes a line on if the last one is some time ago. */
  public synchronized void tellSometimes(Supplier<String> line) {
    step = line;
    repeatSometimes();
  }

  /** The same for the newest such line, while its step is one long command. */
  public synchronized void repeatSometimes() {
    if (System.nanoTime() - told >= every.toNanos()) {
      told = System.nanoTime();
      tell(step.get());
    }
  }
}
