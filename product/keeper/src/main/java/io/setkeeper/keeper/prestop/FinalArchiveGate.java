package io.setkeeper.keeper.prestop;

import io.setkeeper.core.backup.FinalArchiveResult;
import io.setkeeper.core.backup.SetShutdown;
import io.setkeeper.core.loop.PreStopWait;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.reconcile.PreStopCheck;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.keeper.loop.ControlLoop;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of the preStop hook that keeps mongod running until this pod's backup process has
 * archived the end of the oplog. It waits only if the whole set is shutting down, so it never
 * delays a rolling restart.
 *
 * <p>The backup process receives SIGTERM when the hook starts, and then polls {@link #notice}. The
 * set is shutting down if its StatefulSet was deleted or scaled to 0. It also is if the hook times
 * out while all pods are terminating, because a deleted namespace loses its pods first.
 */
public final class FinalArchiveGate implements ControlLoop.Listener {
  private static final Logger log = LoggerFactory.getLogger(FinalArchiveGate.class);

  /**
   * The time in which both the sidecar and the backup process learn that their pod is terminating.
   */
  private static final Duration NOTICED = Duration.ofSeconds(5);

  private final BooleanSupplier hasProcess;
  private final InstantSource clock;
  private final CountDownLatch polled = new CountDownLatch(1);
  private final CountDownLatch finished = new CountDownLatch(1);
  private volatile Consumer<FinalArchiveResult> report = _ -> {};
  private Optional<Snapshot> latest = Optional.empty();
  private Optional<Instant> firstPoll = Optional.empty();
  private boolean isShuttingDown;
  private boolean isReleased;

  /**
   * @param hasProcess whether a backup process has reported to this sidecar
   * @param clock the control loop's monotonic clock
   */
  public FinalArchiveGate(BooleanSupplier hasProcess, InstantSource clock) {
    this.hasProcess = hasProcess;
    this.clock = clock;
  }

  /** Sets the receiver of the result. */
  public void reportTo(Consumer<FinalArchiveResult> receiver) {
    report = receiver;
  }

  /** A snapshot without this pod does not count: the sidecar's permissions may be deleted, too. */
  @Override
  public synchronized void taken(Reconciliation step, Instant begun) {
    if (step.snapshot().selfPod().isPresent()) {
      latest = Optional.of(step.snapshot());
      isShuttingDown =
          isReleased ? isShuttingDown : isTerminating() && PreStopCheck.allPodsEnd(step.snapshot());
    }
  }

  private boolean isTerminating() {
    return latest.flatMap(Snapshot::selfPod).filter(Pod::terminating).isPresent();
  }

  /** The kubelet runs no hook for a container that has exited. */
  private boolean expectsHook() {
    return isTerminating()
        && !(latest.orElseThrow().ownMongod() instanceof Mongod.Unknown own && own.refused());
  }

  /** Answers a backup process that has received SIGTERM: see {@link SetShutdown#PATH}. */
  public synchronized String notice() {
    polled.countDown();
    if (isShuttingDown) {
      Map<String, String> addresses = new HashMap<>();
      latest
          .orElseThrow()
          .pods()
          .forEach(pod -> pod.address().ifPresent(ip -> addresses.put(pod.name(), ip)));
      return new SetShutdown(addresses).text();
    }
    Instant now = clock.instant();
    Instant first = firstPoll.orElse(now);
    boolean isUndecided = !isReleased && (expectsHook() || now.isBefore(first.plus(NOTICED)));
    firstPoll = isUndecided ? Optional.of(first) : Optional.empty();
    return isUndecided ? SetShutdown.UNDECIDED : "";
  }

  /** Takes the result of the backup process, and lets mongod exit. */
  public void finish(FinalArchiveResult result) {
    report.accept(result);
    finished.countDown();
    polled.countDown();
  }

  /**
   * Blocks a hook that would now let mongod exit. It leaves mongod half of the time after the
   * hook's timeout. An upload can continue without mongod.
   *
   * @return whether the set has backups and is shutting down
   */
  boolean await(PreStopWait hook) throws InterruptedException {
    if (!release(hook) || (polled.getCount() > 0 && !hasProcess.getAsBoolean())) {
      return false;
    }
    log.info("Waiting for the backup process to archive the end of the oplog");
    Instant deadline =
        hook.end().plus(hook.grace().minus(PreStopCheck.timeout(hook.grace())).dividedBy(2));
    // A process that has crashed does not poll.
    if (!polled.await(Math.min(NOTICED.toMillis(), millisUntil(deadline)), TimeUnit.MILLISECONDS)
        || !finished.await(millisUntil(deadline), TimeUnit.MILLISECONDS)) {
      report.accept(FinalArchiveResult.UNFINISHED);
    }
    return true;
  }

  private long millisUntil(Instant deadline) {
    return Duration.between(clock.instant(), deadline).toMillis();
  }

  private synchronized boolean release(PreStopWait hook) {
    isReleased = true;
    isShuttingDown |=
        !clock.instant().isBefore(hook.end())
            && latest.filter(it -> it.pods().stream().allMatch(Pod::terminating)).isPresent();
    return isShuttingDown;
  }
}
