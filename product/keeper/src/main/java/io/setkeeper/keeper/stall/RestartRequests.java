package io.setkeeper.keeper.stall;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.manifests.template.RestartProbe;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sidecar's side of the {@link RestartProbe}. It writes a request to the {@link RestartPipe}.
 *
 * <p>A request is valid for less than the probe's initial delay, so it never reaches the probe of
 * the next container.
 */
public final class RestartRequests {
  private static final Logger log = LoggerFactory.getLogger(RestartRequests.class);
  private static final Duration VALID = Duration.ofSeconds(5);

  /** The kubelet starts the next probe within a second of the last. */
  private static final Duration DELIVERY = Duration.ofSeconds(3);

  /** The probes that must fail in a row. */
  private static final int FAILURES = 2;

  private record Request(long expiresNanos, CountDownLatch delivered) {
    boolean isValid() {
      return System.nanoTime() - expiresNanos < 0;
    }
  }

  private final Duration delivery;
  private final Duration valid;
  private volatile Request request = new Request(System.nanoTime(), new CountDownLatch(0));
  private volatile Optional<RestartPipe> pipe = Optional.empty();
  private Optional<Thread> writer = Optional.empty();

  public RestartRequests() {
    this(DELIVERY, VALID);
  }

  RestartRequests(Duration delivery, Duration valid) {
    this.delivery = delivery;
    this.valid = valid;
  }

  /** Creates the pipe, if the pod has the volume for it. The sidecar also works without it. */
  public void createPipeIn(Path volume) {
    if (!Files.isDirectory(volume)) {
      return;
    }
    try {
      pipe = Optional.of(RestartPipe.createIn(volume));
    } catch (IOException e) {
      log.warn(
          "Can't create the restart probe's pipe ({}), so a stalled mongod is not restarted. Mount a"
              + " writable emptyDir at {}.",
          e.toString(),
          volume);
    }
  }

  /** Whether mongod's container is being restarted, so that its preStop hook need not wait. */
  public boolean isRestarting() {
    return request.isValid();
  }

  /** Fails the probe until the kubelet kills mongod. Only the control loop calls this. */
  public Outcome restart() {
    Request made = new Request(System.nanoTime() + valid.toNanos(), new CountDownLatch(FAILURES));
    request = made;
    try {
      stopWriter();
      writer = pipe.map(it -> startWriter(it, made));
      return made.delivered().await(delivery.toMillis(), TimeUnit.MILLISECONDS)
          ? new Outcome.Done()
          : new Outcome.Unknown(
              "the restart probe did not take the request; it needs bash in mongod's image, and the"
                  + " volume that setkeeper modernize adds");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new Outcome.Unknown("the sidecar is shutting down");
    }
  }

  /** Two writers could leave two lines in the pipe. */
  private void stopWriter() throws InterruptedException {
    if (writer.isPresent()) {
      writer.get().interrupt();
      var _ = writer.get().join(delivery);
    }
  }

  /** A platform thread, because a write to a full pipe would block a virtual thread's carrier. */
  private Thread startWriter(RestartPipe to, Request made) {
    Thread thread = Thread.ofPlatform().daemon().name("restart-pipe").start(() -> write(to, made));
    CompletableFuture.delayedExecutor(valid.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
        .execute(thread::interrupt);
    return thread;
  }

  private static void write(RestartPipe to, Request made) {
    try {
      to.failProbes(made::isValid, made.delivered()::countDown);
    } catch (InterruptedException | ClosedByInterruptException _) {
      // The request has expired, or a new one replaces it.
    } catch (IOException e) {
      log.warn("Can't write to the restart probe's pipe: {}", e.toString());
    }
  }
}
