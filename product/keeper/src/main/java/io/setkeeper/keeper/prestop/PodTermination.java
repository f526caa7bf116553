package io.setkeeper.keeper.prestop;

import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.reconcile.PreStopCheck;
import io.setkeeper.core.state.Pod;
import io.setkeeper.keeper.loop.ControlLoop;
import io.setkeeper.kubernetes.OwnPod.Fate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A listener that finds out whether this pod is terminating, or only one of its containers is
 * restarted.
 *
 * <p>A pod that was deleted has a {@code deletionTimestamp}. A pod that the kubelet ends by itself,
 * because its node shuts down or runs out of memory, may have none. But the kubelet then ends all
 * its containers together. So if both mongod's preStop hook and a SIGTERM for this sidecar arrive,
 * the pod is terminating. If only one of them arrives, a container is being restarted. A native
 * sidecar never gets the two together, because its SIGTERM comes only after mongod has exited.
 */
public final class PodTermination implements ControlLoop.Listener {
  /**
   * The longest time between the preStop hook and SIGTERM. The kubelet ends all containers at once,
   * but a busy node may start the hook late.
   */
  public static final Duration TOGETHER = Duration.ofSeconds(2);

  private final Supplier<Fate> api;
  private final long together;
  private final ChangeSignal changes = new ChangeSignal();
  private Optional<Duration> known = Optional.empty();
  private volatile Optional<Long> hook = Optional.empty();
  private volatile Optional<Long> signal = Optional.empty();

  /**
   * @param api asks the API server
   * @param together the longest time between the hook and the signal: {@link #TOGETHER}
   */
  public PodTermination(Supplier<Fate> api, Duration together) {
    this.api = api;
    this.together = together.toNanos();
  }

  @Override
  public synchronized void taken(Reconciliation step, Instant begun) {
    known = step.snapshot().selfPod().flatMap(Pod::grace).or(() -> known);
  }

  /** Handles a request from mongod's preStop hook. */
  Fate hookAsks() throws InterruptedException {
    hook = Optional.of(System.nanoTime());
    changes.announce();
    return fate(() -> signal);
  }

  /** Handles a SIGTERM for this sidecar. */
  public Fate signalled() throws InterruptedException {
    signal = Optional.of(System.nanoTime());
    changes.announce();
    return fate(() -> hook);
  }

  private Fate fate(Supplier<Optional<Long>> other) throws InterruptedException {
    Optional<Duration> grace = grace();
    if (grace.isPresent()) {
      return new Fate.Ends(grace.get());
    }
    long now = System.nanoTime();
    Fate fate = api.get();
    if (fate instanceof Fate.Ends || !arrivesInTime(other, now)) {
      return fate;
    }
    // Anybody can call the hook's path, also just before the pod is deleted with its own grace
    // period.
    return fate instanceof Fate.Stays && api.get() instanceof Fate.Ends deleted
        ? deleted
        : new Fate.Ends(PreStopCheck.GRACE_BY_KUBELET);
  }

  private synchronized Optional<Duration> grace() {
    return known;
  }

  /** Whether the other sign has arrived too, or arrives in time. */
  private boolean arrivesInTime(Supplier<Optional<Long>> other, long asked)
      throws InterruptedException {
    while (true) {
      CountDownLatch change = changes.next();
      if (other.get().filter(at -> at - asked >= -together).isPresent()) {
        return true;
      }
      long left = asked + together - System.nanoTime();
      if (left <= 0) {
        return false;
      }
      var _ = change.await(left, TimeUnit.NANOSECONDS);
    }
  }
}
