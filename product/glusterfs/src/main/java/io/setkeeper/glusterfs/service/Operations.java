package io.setkeeper.glusterfs.service;

import io.setkeeper.glusterfs.gluster.GlusterFailure;
import io.setkeeper.glusterfs.volume.VolumeRequest;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The changes that were asked for. They run one after another, so a volume that is found unfinished
 * by one of them is abandoned. Thread-safe.
 */
final class Operations implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Operations.class);
  private static final int REMEMBERED_FAILURES = 1000;

  private final ExecutorService worker =
      Executors.newSingleThreadExecutor(Thread.ofVirtual().name("volumes").factory());
  private final Map<QueuedOperation, Optional<VolumeRequest>> running = new HashMap<>();
  private final SequencedMap<QueuedOperation, String> failures = new LinkedHashMap<>();

  /** The work of an operation. */
  @FunctionalInterface
  interface Work {
    void run() throws GlusterFailure, IOException, InterruptedException;
  }

  /** How far an operation is. */
  sealed interface Progress {
    /** It waits or runs. */
    record Pending() implements Progress {}

    /** It failed. */
    record Failed(String reason) implements Progress {}

    /** It has ended, or an earlier process had it. Gluster shows whether it was done. */
    record Ended() implements Progress {}
  }

  /** Starts an operation, unless the same one is running. */
  synchronized void start(QueuedOperation operation, Work work) {
    start(operation, Optional.empty(), work);
  }

  /**
   * Starts a creation, unless one with the same name is running.
   *
   * @return the creation that runs now
   * @throws RefusedRequest if the running one is for another volume
   */
  synchronized QueuedOperation create(
      QueuedOperation.Create creation, VolumeRequest request, Work work) throws RefusedRequest {
    for (Map.Entry<QueuedOperation, Optional<VolumeRequest>> other : running.entrySet()) {
      Optional<VolumeRequest> earlier =
          other.getValue().filter(r -> r.name().isPresent() && r.name().equals(request.name()));
      if (earlier.isPresent()) {
        if (earlier.get().isSame(request)) {
          return other.getKey();
        }
        throw RefusedRequest.conflict(request, earlier.get().size(), earlier.get().gid());
      }
    }
    start(creation, Optional.of(request), work);
    return creation;
  }

  private void start(QueuedOperation operation, Optional<VolumeRequest> request, Work work) {
    if (running.putIfAbsent(operation, request) == null) {
      failures.remove(operation);
      worker.execute(() -> run(operation, work));
    }
  }

  synchronized Progress progress(QueuedOperation operation) {
    if (running.containsKey(operation)) {
      return new Progress.Pending();
    }
    String reason = failures.get(operation);
    return reason == null ? new Progress.Ended() : new Progress.Failed(reason);
  }

  /** Runs work that nobody waits for, before the operations that start later. */
  void tidy(Work work) {
    worker.execute(() ->
        failure(work)
            .ifPresent(reason -> LOG.warn("Unfinished volumes are removed later: {}", reason)));
  }

  private void run(QueuedOperation operation, Work work) {
    Optional<String> failure = Optional.of("unexpected error in the service");
    try {
      failure = failure(work);
    } finally {
      end(operation, failure);
    }
  }

  private static Optional<String> failure(Work work) {
    try {
      work.run();
      return Optional.empty();
    } catch (GlusterFailure e) {
      return Optional.of(e.reason());
    } catch (IOException e) {
      return Optional.of(e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("the service was stopped");
    } catch (RuntimeException e) {
      LOG.error("Unexpected error", e);
      return Optional.of("unexpected error in the service: " + e);
    }
  }

  private synchronized void end(QueuedOperation operation, Optional<String> failure) {
    running.remove(operation);
    if (failure.isPresent()) {
      LOG.warn("{} failed: {}", operation, failure.get());
      failures.put(operation, failure.get());
      if (failures.size() > REMEMBERED_FAILURES) {
        failures.pollFirstEntry();
      }
    }
  }

  /** Stops the running operation. What it leaves unfinished is removed at the next start. */
  @Override
  public void close() {
    worker.shutdownNow();
  }
}
