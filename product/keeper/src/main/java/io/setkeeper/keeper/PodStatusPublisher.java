package io.setkeeper.keeper;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.kubernetes.OwnPod;
import io.setkeeper.kubernetes.OwnPod.Status;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that writes the sidecar's latest status on its own pod. The control loop never waits
 * for it. A status that a newer one has replaced is never written.
 */
final class PodStatusPublisher {
  private static final Logger log = LoggerFactory.getLogger(PodStatusPublisher.class);

  /** The minimum time between two writes. Faster changes are of no use to a reader. */
  private static final Duration MIN_INTERVAL = Duration.ofMillis(300);

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

  private final OwnPod pod;
  private final Runnable onRefusal;
  private final Set<String> loggedFailures = new HashSet<>();
  private final Semaphore changes = new Semaphore(0);
  private volatile @Nullable Status wanted;
  private @Nullable Status written;

  /**
   * @param onRefusal called each time a write fails
   */
  PodStatusPublisher(OwnPod pod, Runnable onRefusal) {
    this.pod = pod;
    this.onRefusal = onRefusal;
  }

  synchronized void publish(Status status) {
    if (!status.equals(wanted)) {
      wanted = status;
      changes.release();
    }
  }

  /** Starts the thread, which runs until it is interrupted. */
  Thread start() {
    return Thread.ofVirtual().name("pod-status").start(this::run);
  }

  private void run() {
    try {
      while (true) {
        Status status = next();
        Outcome outcome = write(status);
        if (outcome instanceof Outcome.Done) {
          written = status;
          Thread.sleep(MIN_INTERVAL);
        } else {
          onRefusal.run();
          logFailure(outcome);
          Thread.sleep(RETRY_INTERVAL);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Outcome write(Status status) {
    try {
      return pod.publish(status);
    } catch (RuntimeException e) {
      return new Outcome.Unknown(e.toString());
    }
  }

  private Status next() throws InterruptedException {
    Status status = wanted;
    while (status == null || status.equals(written)) {
      changes.acquire();
      status = wanted;
    }
    return status;
  }

  private void logFailure(Outcome outcome) {
    if (loggedFailures.add(outcome.toString())) {
      log.warn("Can't write the status on this pod: {}", outcome);
    }
  }
}
