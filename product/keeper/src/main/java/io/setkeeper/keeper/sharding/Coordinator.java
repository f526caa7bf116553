package io.setkeeper.keeper.sharding;

import io.setkeeper.core.sharding.ClusterDecision;
import io.setkeeper.core.state.ExponentialBackoff;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that applies the rules of a sharded cluster. It starts when this pod's mongod first
 * becomes the primary of the config servers. The control loop never waits for it.
 */
public final class Coordinator {
  private static final Logger log = LoggerFactory.getLogger(Coordinator.class);

  /** The first pause after something has changed. It doubles up to one of the next two. */
  private static final Duration SHORTEST = Duration.ofMillis(500);

  private static final Duration BUSY = Duration.ofSeconds(4);
  private static final Duration IDLE = Duration.ofSeconds(30);

  private final BiFunction<String, Runnable, ClusterServers> open;
  private final List<ClusterPass.Listener> listeners;
  private final Runnable guard;
  private final InstantSource steady;
  private final Semaphore signals = new Semaphore(0);
  private volatile Optional<String> duty = Optional.empty();
  private volatile Optional<Thread> thread = Optional.empty();

  /**
   * @param open connects to the cluster of a name, and calls its second argument after a change
   * @param guard waits or throws while the sidecar must do nothing
   */
  public Coordinator(
      BiFunction<String, Runnable, ClusterServers> open,
      List<ClusterPass.Listener> listeners,
      Runnable guard,
      InstantSource steady) {
    this.open = open;
    this.listeners = List.copyOf(listeners);
    this.guard = guard;
    this.steady = steady;
  }

  /** Sets the cluster to coordinate, or none. Returns at once. */
  public void coordinate(Optional<String> cluster) {
    if (!cluster.equals(duty)) {
      duty = cluster;
      if (thread.isEmpty()) {
        // No virtual thread: a large catalog would hold up the probes and the preStop hook.
        thread = Optional.of(Thread.ofPlatform().daemon().name("coordinator").start(this::run));
      }
      wake();
    }
  }

  /** Makes the next pass due now. */
  public void wake() {
    signals.release();
  }

  /** Ends the thread. */
  public void stop() {
    thread.ifPresent(Thread::interrupt);
  }

  private void run() {
    try {
      while (true) {
        guard.run();
        Optional<String> cluster = duty;
        if (cluster.isPresent()) {
          serve(cluster.get());
        } else {
          signals.acquire();
        }
      }
    } catch (InterruptedException | CancellationException halted) {
      Thread.currentThread().interrupt();
    }
  }

  private void serve(String cluster) throws InterruptedException {
    log.info("Coordinating the sharded cluster {}", cluster);
    BooleanSupplier onDuty =
        () -> {
          guard.run();
          return duty.equals(Optional.of(cluster));
        };
    try (ClusterServers servers = open.apply(cluster, this::wake);
        ClusterPasses passes = new ClusterPasses(servers, listeners, onDuty, this::wake, steady)) {
      Duration pause = SHORTEST;
      String last = "";
      while (onDuty.getAsBoolean()) {
        signals.drainPermits();
        ClusterDecision decision = passes.take();
        Duration longest =
            decision instanceof ClusterDecision.Converged
                    || decision instanceof ClusterDecision.Refuse
                ? IDLE
                : BUSY;
        pause =
            decision.reason().what().equals(last)
                ? new ExponentialBackoff(SHORTEST, longest).after(pause)
                : SHORTEST;
        last = decision.reason().what();
        if (signals.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS)) {
          Thread.sleep(SHORTEST.dividedBy(2)); // changes come in bursts
        }
      }
    } catch (RuntimeException | Error e) {
      // The driver throws AssertionErrors, and nothing would start this thread again.
      guard.run();
      log.error("Can't coordinate the cluster; trying again", e);
      Thread.sleep(IDLE);
    }
  }
}
