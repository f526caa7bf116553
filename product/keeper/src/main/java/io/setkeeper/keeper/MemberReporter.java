package io.setkeeper.keeper;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.MongodContainer;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.keeper.http.EndpointResponse;
import io.setkeeper.keeper.http.Endpoints;
import io.setkeeper.keeper.loop.ControlLoop;
import io.setkeeper.keeper.sharding.ClusterPass;
import io.setkeeper.observe.CoordinatorReport;
import io.setkeeper.observe.MemberReport;
import io.setkeeper.observe.MemberReportJson;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The source of this pod's {@link MemberReport}s. It answers requests, and its thread writes the
 * pod's annotation. The control loop never waits for it.
 *
 * <p>Each report comes from a pass that began after the report was requested. So an answer is as
 * current as a query of mongod, and a sidecar whose loop is stuck lets its annotation expire.
 */
final class MemberReporter
    implements ControlLoop.Listener, ClusterPass.Listener, Endpoints.Receiver {
  private static final Logger log = LoggerFactory.getLogger(MemberReporter.class);

  /** Changes come in bursts, and a failover must not compete with its own reports. */
  private static final Duration DELAY = Duration.ofSeconds(1);

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);

  /** After this time, the CLI is better off querying the mongods. */
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(2);

  /** What the reporter reads and writes. */
  interface Access {
    /** The StatefulSet as the watch shows it. */
    Optional<ObjectNode> statefulSet();

    /** Queries this pod's mongod. */
    MemberReport.Details details(MemberState state, Optional<Instant> mongodSince);

    /** Whether mongod accepts the credentials with one of these digests. */
    boolean acceptsAny(List<String> digests);

    Outcome publish(String report);
  }

  private final Access access;
  private final Runnable wake;
  private final InstantSource clock;
  private final Semaphore changes = new Semaphore(0);
  private final AtomicReference<CompletableFuture<MemberReport>> nextPass =
      new AtomicReference<>(new CompletableFuture<>());
  private volatile Optional<CoordinatorReport> coordinator = Optional.empty();
  private volatile Optional<MemberReport> published = Optional.empty();
  private volatile boolean isImpaired;

  // Only the control loop's thread uses these
  private CompletableFuture<MemberReport> thisPass = new CompletableFuture<>();
  private Instant began = Instant.EPOCH;
  private String specHash = "";

  /**
   * @param wake starts the next pass at once
   */
  MemberReporter(Access access, Runnable wake, InstantSource clock) {
    this.access = access;
    this.wake = wake;
    this.clock = clock;
  }

  @Override
  public void begins() {
    thisPass = nextPass.getAndSet(new CompletableFuture<>());
    began = clock.instant();
    specHash = access.statefulSet().map(MemberReport::hashOf).orElse("");
  }

  @Override
  public void taken(Reconciliation step, Instant begun) {
    Snapshot snapshot = step.snapshot();
    MemberReport report =
        new MemberReport(
            began,
            specHash,
            snapshot.selfPod().flatMap(Pod::mongod).map(MongodContainer::since),
            snapshot.ownMongod() instanceof Mongod.InSet in ? Optional.of(in) : Optional.empty(),
            step.decision(),
            MemberReport.Details.UNKNOWN,
            coordinator);
    isImpaired = snapshot.selfPod().filter(it -> it.isStalled() || it.terminating()).isPresent();
    if (published.filter(report::hasSameStateAs).isEmpty()) {
      changes.release();
    }
    thisPass.complete(report);
  }

  @Override
  public void taken(ClusterPass pass) {
    coordinator = Optional.of(CoordinatorReport.of(pass.snapshot(), pass.decision()));
  }

  @Override
  public void resigned() {
    coordinator = Optional.empty();
  }

  @Override
  public EndpointResponse receive(String digests) {
    try {
      Optional<MemberReport> report = awaitPass(LONGEST_WAIT).filter(it -> it.member().isPresent());
      if (report.isEmpty()) {
        return EndpointResponse.unavailable("the member's state is not known");
      }
      return digests
              .lines()
              .distinct()
              .allMatch(line -> access.acceptsAny(List.of(line.split(" ", 3))))
          ? EndpointResponse.ok(text(report.get()))
          : EndpointResponse.unavailable("the credentials can't be confirmed");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return EndpointResponse.unavailable("the sidecar is shutting down");
    }
  }

  private Optional<MemberReport> awaitPass(Duration longest) throws InterruptedException {
    CompletableFuture<MemberReport> pass = Objects.requireNonNull(nextPass.get());
    wake.run();
    try {
      return Optional.of(pass.get(longest.toMillis(), TimeUnit.MILLISECONDS));
    } catch (ExecutionException | TimeoutException _) {
      return Optional.empty();
    }
  }

  /** A failover needs the connections to a stalled or terminating member, so it is not queried. */
  private String text(MemberReport report) {
    return MemberReportJson.text(
        report
            .member()
            .filter(_ -> !isImpaired)
            .map(it -> report.with(access.details(it.state(), report.mongodSince())))
            .orElse(report));
  }

  /** Starts the thread, which runs until it is interrupted. */
  Thread start() {
    return Thread.ofVirtual().name("member-report").start(this::run);
  }

  private void run() {
    try {
      while (true) {
        var _ = changes.tryAcquire(MemberReport.RENEWAL.toMillis(), TimeUnit.MILLISECONDS);
        Thread.sleep(DELAY);
        while (!publish()) {
          Thread.sleep(RETRY_INTERVAL);
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** {@link PodStatusPublisher} logs a refusal, because it needs the same permission. */
  private boolean publish() throws InterruptedException {
    published = awaitPass(MemberReport.RENEWAL);
    changes.drainPermits();
    try {
      return published.map(it -> access.publish(text(it))).orElse(null) instanceof Outcome.Done;
    } catch (RuntimeException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      log.warn("Can't write the member's report on this pod: {}", e.toString());
      return false;
    }
  }
}
