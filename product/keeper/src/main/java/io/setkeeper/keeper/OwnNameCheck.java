package io.setkeeper.keeper;

import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.keeper.loop.ControlLoop;
import io.setkeeper.mongodb.RouteProbe;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A listener that reports a member whose pod can't open a new connection to its own routable name:
 * in the log, as an Event, and in the metrics. The members' open connections survive a change of a
 * firewall or of a load balancer's source ranges, so nothing else shows it until they restart.
 */
final class OwnNameCheck implements ControlLoop.Listener {
  private static final Logger log = LoggerFactory.getLogger(OwnNameCheck.class);
  private static final Duration INTERVAL = Duration.ofMinutes(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** A load balancer needs some time to find a new pod. */
  private static final int FAILURES_TO_REPORT = 3;

  /** Kubernetes keeps Events for an hour. */
  private static final int FAILURES_TO_REPEAT = 30;

  private final Function<HostPort, CompletableFuture<Optional<String>>> connect;
  private final Consumer<EventRecorder.Note> write;
  private final Consumer<Boolean> show;
  private final InstantSource steady;
  private Optional<CompletableFuture<Optional<String>>> running = Optional.empty();
  private Instant next = Instant.MIN;
  private int failures;

  /**
   * @param connect begins an attempt, whose result is the cause of its failure
   * @param write writes an Event; it does not block
   * @param show shows in the metrics whether the name is unreachable
   * @param steady a monotonic clock
   */
  OwnNameCheck(
      Function<HostPort, CompletableFuture<Optional<String>>> connect,
      Consumer<EventRecorder.Note> write,
      Consumer<Boolean> show,
      InstantSource steady) {
    this.connect = connect;
    this.write = write;
    this.show = show;
    this.steady = steady;
  }

  /** Connects on another thread, because the control loop must not wait. */
  static CompletableFuture<Optional<String>> connect(HostPort name) {
    return CompletableFuture.supplyAsync(
        () -> RouteProbe.connectionFailure(name, TIMEOUT),
        Thread.ofVirtual().name("own-name")::start);
  }

  @Override
  public void taken(Reconciliation step, Instant begun) {
    Optional<HostPort> name = routableName(step.snapshot());
    if (name.isEmpty()) {
      running = Optional.empty();
      // A member that has restarted without finding itself is the outage that was announced.
      failures = step.snapshot().ownMongod() instanceof Mongod.InSet ? 0 : failures;
    } else if (running.isEmpty() && !steady.instant().isBefore(next)) {
      next = steady.instant().plus(INTERVAL);
      running = Optional.of(connect.apply(name.get()));
    }
    if (running.isPresent() && running.get().isDone()) {
      Optional<String> cause = running.get().exceptionally(it -> Optional.of(it.toString())).join();
      running = Optional.empty();
      failures = cause.isPresent() ? failures + 1 : 0;
      if (failures % FAILURES_TO_REPEAT == FAILURES_TO_REPORT) {
        report(step.snapshot().self(), name.orElseThrow(), cause.orElseThrow());
      }
    }
    show.accept(failures >= FAILURES_TO_REPORT);
  }

  /**
   * Empty unless the member runs under such a name. Otherwise a failure would have other causes.
   */
  private static Optional<HostPort> routableName(Snapshot snapshot) {
    if (snapshot.selfPod().isEmpty() || !(snapshot.ownMongod() instanceof Mongod.InSet own)) {
      return Optional.empty();
    }
    Pod pod = snapshot.selfPod().get();
    return pod.terminating() || pod.host().equals(pod.clusterHost())
        ? Optional.empty()
        : own.self().map(Member::host).filter(pod.host()::equals);
  }

  private void report(String pod, HostPort name, String cause) {
    String text =
        "pod/%s can't connect to its own name %s: %s. After a restart, its member may not find the set. Check the DNS record, and that the load balancer admits the pods and nodes of this Kubernetes cluster (docs/deploy/member-names.md#limit-access)"
            .formatted(pod, name, cause);
    log.warn("{}", text);
    write.accept(new EventRecorder.Note(true, "own-name-unreachable", text));
  }
}
