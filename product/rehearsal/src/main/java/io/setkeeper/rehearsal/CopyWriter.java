package io.setkeeper.rehearsal;

import com.mongodb.MongoException;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import io.setkeeper.remote.CommandException;
import io.setkeeper.system.Poll;
import java.time.Duration;
import java.util.HashSet;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.bson.Document;

/** A client that writes to a copy as an application would, while a step disturbs it. */
final class CopyWriter {
  /** After this time without a primary, drivers fail an operation by default. */
  static final Duration LONGEST_STALL = Duration.ofSeconds(30);

  private static final Duration PAUSE = Duration.ofMillis(50);

  private final MongoCollection<Document> collection;
  private final Queue<Long> acknowledged = new ConcurrentLinkedQueue<>();
  private final AtomicLong failures = new AtomicLong();
  private final AtomicLong stallNanos = new AtomicLong();
  private volatile String lastError = "";

  /** A disturbance, which returns what it has done. */
  interface Work {
    String run() throws InterruptedException;
  }

  /**
   * What the writer has seen. Pure.
   *
   * @param stall the longest time between two acknowledged writes
   */
  record Tally(long acknowledged, long failed, long lost, Duration stall) {
    /**
     * @param hasFailover without one, writes pause for as long as a member restarts
     */
    StepReport after(String what, boolean hasFailover) {
      String paused =
          String.format(Locale.ROOT, "writes paused for %.1f s", stall.toMillis() / 1000.0);
      if (lost > 0) {
        return StepReport.failed(
            "%s; %d of %d acknowledged writes are lost".formatted(what, lost, acknowledged),
            "Check that the volumes honor fsync and outlive their pods. If they do, report this as a bug");
      }
      if (hasFailover && stall.compareTo(LONGEST_STALL) > 0) {
        return StepReport.failed(
            "%s; %s, so drivers would time out".formatted(what, paused),
            "Check the members' CPU, disks and network: docs/concepts/failover.md");
      }
      return StepReport.passed(
          "%s; %s, %snone lost".formatted(what, paused, failed == 0 ? "" : failed + " failed, "));
    }
  }

  private CopyWriter(MongoCollection<Document> collection) {
    this.collection = collection;
  }

  /** Does the work under majority writes to the copy's first set with data, and judges those. */
  static StepReport during(RunningCopy copy, Work work) throws InterruptedException {
    try (CopyClient client = CopyClient.open(copy, copy.deployment())) {
      MongoDatabase database = client.databaseOn(copy.dataSets().getFirst());
      CopyWriter writer = new CopyWriter(database.getCollection("writes-" + UUID.randomUUID()));
      Thread thread = Thread.ofPlatform().name("writer").daemon().start(writer::write);
      String what;
      try {
        writer.awaitWrite(copy);
        what = work.run();
        writer.awaitWrite(copy);
      } finally {
        thread.interrupt();
        var _ = thread.join(LONGEST_STALL);
      }
      Tally tally = writer.tally();
      writer.collection.drop();
      return tally.after(what, copy.dataSets().getFirst().replicas() >= 3);
    }
  }

  private void write() {
    OptionalLong last = OptionalLong.empty();
    for (long id = 0; !Thread.currentThread().isInterrupted(); id++) {
      try {
        var _ = collection.insertOne(new Document("_id", id));
        long now = System.nanoTime();
        stallNanos.accumulateAndGet(now - last.orElse(now), Math::max);
        last = OptionalLong.of(now);
        acknowledged.add(id);
      } catch (MongoException e) {
        if (!Thread.currentThread().isInterrupted()) {
          failures.incrementAndGet();
          lastError = String.valueOf(e.getMessage());
        }
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  private void awaitWrite(RunningCopy copy) throws InterruptedException {
    int before = acknowledged.size();
    if (!Poll.of(PAUSE, copy.timeout()).until(() -> acknowledged.size() > before)) {
      throw CommandException.notHealthy("The copy accepts no majority writes: " + lastError, "");
    }
  }

  private Tally tally() {
    Set<Long> lost = new HashSet<>(acknowledged);
    long written = lost.size();
    collection.find().forEach(it -> lost.remove(it.getLong("_id")));
    return new Tally(written, failures.get(), lost.size(), Duration.ofNanos(stallNanos.get()));
  }
}
