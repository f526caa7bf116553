package io.setkeeper.keeper.stall;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.keeper.http.EndpointResponse;
import io.setkeeper.keeper.http.Endpoints;
import io.setkeeper.manifests.template.RestartProbe;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The sidecar's side of the {@link RestartProbe}. It holds each probe until mongod is to be
 * restarted, or until its time is up.
 *
 * <p>A request is valid for less than the probe's initial delay, so it never reaches the probe of
 * the next container.
 */
public final class RestartRequests implements Endpoints.Receiver {
  private static final Duration HOLD = Duration.ofMinutes(1);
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

  private final Duration hold;
  private final Duration delivery;
  private volatile Request request = new Request(System.nanoTime(), new CountDownLatch(0));
  private volatile CountDownLatch nextRequest = new CountDownLatch(1);

  public RestartRequests() {
    this(HOLD, DELIVERY);
  }

  RestartRequests(Duration hold, Duration delivery) {
    this.hold = hold;
    this.delivery = delivery;
  }

  @Override
  public EndpointResponse receive(String ignored) {
    try {
      CountDownLatch next = nextRequest;
      if (!request.isValid() && !next.await(hold.toMillis(), TimeUnit.MILLISECONDS)) {
        return EndpointResponse.ok("mongod may keep running");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return EndpointResponse.unavailable("the sidecar is shutting down");
    }
    request.delivered().countDown();
    return EndpointResponse.text(RestartProbe.RESTART, "mongod has stalled, and must be restarted");
  }

  /** Whether mongod's container is being restarted, so that its preStop hook need not wait. */
  public boolean isRestarting() {
    return request.isValid();
  }

  /** Fails the probe until the kubelet kills mongod. Only the control loop calls this. */
  public Outcome restart() {
    Request made = new Request(System.nanoTime() + VALID.toNanos(), new CountDownLatch(FAILURES));
    CountDownLatch waiting = nextRequest;
    request = made;
    nextRequest = new CountDownLatch(1);
    waiting.countDown();
    try {
      return made.delivered().await(delivery.toMillis(), TimeUnit.MILLISECONDS)
          ? new Outcome.Done()
          : new Outcome.Unknown("the restart probe did not ask; it needs bash in mongod's image");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new Outcome.Unknown("the sidecar is shutting down");
    }
  }
}
