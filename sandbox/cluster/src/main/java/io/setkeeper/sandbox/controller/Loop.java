package io.setkeeper.sandbox.controller;

import io.setkeeper.sandbox.store.ObjectStore;
import io.setkeeper.sandbox.store.ResourceType;
import io.setkeeper.sandbox.store.Selector;
import io.setkeeper.sandbox.store.StatusException;
import io.setkeeper.sandbox.store.Watch;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A controller's loop. It runs a pass whenever an object of a watched kind changes, or at the time
 * that the last pass requested. If a write is refused, the rest of its batch is dropped. Usually
 * another write came first, and its watch event triggers the next pass. In any case the loop
 * retries after a second.
 */
public final class Loop implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Loop.class);
  private static final Duration RETRY = Duration.ofSeconds(1);

  /** The controller's decision, made from the current objects. */
  @FunctionalInterface
  public interface Decision {
    /**
     * Returns the changes that are due now, in batches. If one batch fails, the others are still
     * applied.
     */
    List<List<Change>> decide();
  }

  private final String name;
  private final Decision decision;
  private final Consumer<List<Change>> writer;
  private final Signal signal = new Signal();
  private final List<Watch> watches = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();

  private Loop(String name, Decision decision, Consumer<List<Change>> writer) {
    this.name = name;
    this.decision = decision;
    this.writer = writer;
  }

  /** Starts the watches and the loop. */
  public static Loop start(
      ObjectStore store,
      String name,
      List<ResourceType> kinds,
      Decision decision,
      Consumer<List<Change>> writer) {
    Loop loop = new Loop(name, decision, writer);
    for (ResourceType kind : kinds) {
      Watch watch = store.watch(kind, "", Selector.ALL, OptionalLong.of(store.version()));
      loop.watches.add(watch);
      loop.threads.add(Threads.start(name + "-" + kind, () -> loop.listen(watch)));
    }
    loop.signal.raise();
    loop.threads.add(Threads.start(name, loop::run));
    return loop;
  }

  private void listen(Watch watch) throws InterruptedException {
    while (true) {
      watch.next();
      signal.raise();
    }
  }

  private void run() throws InterruptedException {
    Optional<Instant> again = Optional.empty();
    while (true) {
      signal.await(again);
      again = pass();
    }
  }

  /** Runs one pass. Returns the latest time for the next pass, if there is one. */
  private Optional<Instant> pass() {
    Optional<Instant> retry = Optional.of(Instant.now().plus(RETRY));
    try {
      List<List<Change>> batches = decision.decide();
      boolean allWritten = batches.stream().map(this::written).reduce(true, Boolean::logicalAnd);
      return allWritten ? nextPass(batches) : retry;
    } catch (RuntimeException e) {
      LOG.error("{} failed", name, e);
      return retry;
    }
  }

  private boolean written(List<Change> batch) {
    try {
      writer.accept(batch);
      return true;
    } catch (StatusException | UncheckedIOException e) {
      LOG.info("{}: {}", name, e.getMessage());
      return false;
    }
  }

  private static Optional<Instant> nextPass(List<List<Change>> batches) {
    return batches.stream()
        .flatMap(List::stream)
        .filter(Change.Requeue.class::isInstance)
        .map(change -> ((Change.Requeue) change).at())
        .min(Instant::compareTo);
  }

  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
    Threads.run(() -> {
      Threads.join(threads);
      watches.forEach(Watch::close);
    });
  }
}
