package io.setkeeper.keeper.history;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.history.Journal;
import io.setkeeper.history.Merge;
import io.setkeeper.history.News;
import io.setkeeper.history.WritePace;
import io.setkeeper.kubernetes.HistoryStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that keeps this sidecar's {@link Journal}, and writes it when it is due. The control
 * loop never waits for it. It sleeps while nothing happens.
 */
public final class HistoryWriter implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(HistoryWriter.class);

  /** How long a sidecar that ends waits for its last write. */
  private static final Duration LAST_WRITE = Duration.ofMillis(250);

  /** An empty element ends the thread. The queue fills only during a request, which has a limit. */
  private final BlockingQueue<Optional<News>> queue = new LinkedBlockingQueue<>(4096);

  private final Thread thread = Thread.ofVirtual().name("history").unstarted(this::run);
  private final Function<HistoryStore.Change, Outcome> store;
  private final InstantSource steady;
  private Journal journal = Journal.EMPTY;
  private WritePace pace = WritePace.START;
  private String logged = "";

  /**
   * @param store changes the stored history; it may block
   * @param steady the monotonic clock of the news
   */
  public HistoryWriter(Function<HistoryStore.Change, Outcome> store, InstantSource steady) {
    this.store = store;
    this.steady = steady;
  }

  /** Takes the news of a pass. It does not block. */
  public void add(News news) {
    var _ = queue.offer(Optional.of(news));
  }

  /** Starts the thread, which runs until it is interrupted or this writer is closed. */
  public Thread start() {
    thread.start();
    return thread;
  }

  private void run() {
    try {
      while (collect()) {
        write(false);
      }
      if (journal.isDueAtEnd() && write(true) instanceof Outcome.Stale) {
        write(true);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Takes news until it is time to write. Returns false if the sidecar ends before. */
  private boolean collect() throws InterruptedException {
    Instant dueSince = steady.instant();
    while (true) {
      Optional<News> news;
      if (journal.isDue()) {
        Instant due = dueSince.plus(pace.delay(journal.sighting(), dueSince));
        news =
            queue.poll(Duration.between(steady.instant(), due).toMillis(), TimeUnit.MILLISECONDS);
      } else {
        news = queue.take();
        dueSince = steady.instant();
      }
      if (news == null || news.isEmpty()) {
        return news == null;
      }
      journal = journal.with(news.get());
    }
  }

  private Outcome write(boolean isLast) {
    AtomicReference<Journal> rest = new AtomicReference<>(journal);
    Outcome outcome;
    try {
      outcome =
          store.apply((stored, now) -> {
            Merge merge = Merge.of(journal, stored, steady.instant(), now, isLast);
            rest.set(merge.rest());
            return merge.history();
          });
    } catch (RuntimeException e) {
      outcome = new Outcome.Refused(e.toString());
    }
    pace = pace.after(outcome instanceof Outcome.Done, steady.instant());
    if (outcome instanceof Outcome.Done) {
      journal = Objects.requireNonNull(rest.get());
    } else if (outcome instanceof Outcome.Refused(String why, _) && !why.equals(logged)) {
      logged = why;
      log.warn("Can't write the set's history: {}", why);
    }
    return outcome;
  }

  /** Writes what is left, if that takes no more than a moment. */
  @Override
  public void close() {
    try {
      var _ = queue.offer(Optional.empty()) && thread.isAlive() && thread.join(LAST_WRITE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    thread.interrupt();
  }
}
