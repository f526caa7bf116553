package io.setkeeper.keeper.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.plan.OperationMarks;
import io.setkeeper.core.quorum.NodeFailure;
import io.setkeeper.core.quorum.SinglePoint;
import io.setkeeper.core.stall.MemberCondition;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.core.users.UsersView;
import io.setkeeper.keeper.loop.ControlLoop;
import io.setkeeper.keeper.sharding.ClusterPass;
import io.setkeeper.kubernetes.exit.ExitReason;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * The sidecar's metrics. They count the passes of the control loop and show the state that the last
 * pass read.
 */
public final class SidecarMetrics implements ControlLoop.Listener {
  private static final Instant NEVER_READ = Instant.MIN;

  private final MeterRegistry registry;
  private final InstantSource clock;
  private final Timer steps;
  private final PlacementMetrics placement;
  private final StandbyMetrics standby;
  private volatile Instant lastStep;
  private volatile boolean authRefused;
  private volatile boolean isOwnNameUnreachable;
  private volatile Optional<VitalsMonitor> vitals = Optional.empty();
  private volatile Optional<MemberCondition.Kind> condition = Optional.empty();
  private volatile Supplier<Optional<Duration>> commitAge = Optional::empty;
  private volatile UsersView users = UsersView.NONE;
  private volatile SetMeasurements latest = SetMeasurements.UNKNOWN;
  private final AtomicReference<Instant> certificateExpiry = new AtomicReference<>(NEVER_READ);
  private volatile Instant renewalDeadline = NEVER_READ;
  private final AtomicReference<Instant> lastRollback = new AtomicReference<>(NEVER_READ);

  /**
   * @param waiting the number of preStop hooks that are waiting
   */
  public SidecarMetrics(MeterRegistry registry, InstantSource clock, Supplier<Number> waiting) {
    this.registry = registry;
    this.clock = clock;
    this.placement = new PlacementMetrics(registry);
    this.standby = new StandbyMetrics(registry);
    this.lastStep = clock.instant();
    this.steps =
        Timer.builder("setkeeper.steps")
            .description("Passes of the control loop, with at most one action each")
            .register(registry);
    Gauge.builder("setkeeper.last.step.age", this, SidecarMetrics::age)
        .baseUnit("seconds")
        .description("Time since the last pass")
        .register(registry);
    Gauge.builder("setkeeper.own.name.unreachable", () -> isOwnNameUnreachable ? 1 : 0)
        .description("1 while this pod can't connect to its own routable name")
        .register(registry);
    Gauge.builder("setkeeper.gate.waiting", waiting)
        .description("preStop hooks that are waiting for an answer")
        .register(registry);
    Gauge.builder("setkeeper.login.refused", this, meters -> meters.authRefused ? 1 : 0)
        .description("1 while this mongod rejects the sidecar's credentials")
        .register(registry);
    Gauge.builder(
            "setkeeper.majority.commit.age",
            this,
            meters -> meters.commitAge.get().map(it -> it.toMillis() / 1000.0).orElse(Double.NaN))
        .baseUnit("seconds")
        .description("Time since this mongod last learned of a majority-committed write")
        .register(registry);
    show(
        "members",
        "Members of this mongod's config, without those of another site",
        s -> s.members());
    show("voters", "Voters of this mongod's config", s -> s.quorum().voters());
    show(
        "voters.healthy",
        "Voters with data that this mongod sees as healthy",
        s -> s.quorum().healthy());
    show("voters.unhealthy", "Voters with data that are not healthy", s -> s.unhealthy());
    show(
        "voters.spare",
        "Healthy voters that the set can lose without losing its majority",
        s -> s.quorum().spare());
    show("primary.known", "1 while this mongod sees a primary", s -> s.primaryKnown() ? 1 : 0);
    show(
        "joining",
        "1 while the source of a migration, or the other site, has all votes",
        s -> s.joining() ? 1 : 0);
    show("primary", "1 while this mongod is the primary", s -> s.primary() ? 1 : 0);
    Gauge.builder("setkeeper.lag", this, SidecarMetrics::lag)
        .baseUnit("seconds")
        .description("Lag of this mongod behind the primary, beyond the delay of its config")
        .register(registry);
    show("config.term", "The config's term", s -> s.config().term());
    show("config.version", "The config's version", s -> s.config().version());
    List.of(Annotations.RECOVER_FROM, Annotations.START_AFRESH, Annotations.REMOVE_MEMBERS)
        .forEach(this::showOrder);
    OperationMarks.COMMANDS.forEach(this::showPlan);
    List.of(UserStatus.State.values()).forEach(this::showUsers);
    List.of(MemberCondition.Kind.values()).forEach(this::showCondition);
  }

  private void showCondition(MemberCondition.Kind kind) {
    Gauge.builder(
            "setkeeper.member.condition",
            this,
            meters -> meters.condition.equals(Optional.of(kind)) ? 1 : 0)
        .tag("condition", kind.label())
        .description("1 while this mongod runs, but has this fault")
        .register(registry);
  }

  private void showUsers(UserStatus.State state) {
    Gauge.builder(
            "setkeeper.users",
            this,
            meters ->
                (double)
                    UserStatus.of(meters.users).stream().filter(it -> it.state() == state).count())
        .tag("state", state.name().toLowerCase(Locale.ROOT))
        .description("Declared users and roles, while this mongod is the primary")
        .register(registry);
  }

  private void showPlan(String command) {
    Gauge.builder(
            "setkeeper.plans.unfinished",
            this,
            meters -> meters.latest.unfinished().contains(command) ? 1 : 0)
        .tag("command", command)
        .description("1 while a CLI operation on the set is unfinished")
        .register(registry);
  }

  private void showOrder(String annotation) {
    Gauge.builder(
            "setkeeper.orders.pending",
            this,
            meters -> meters.latest.pendingOrders().contains(annotation) ? 1 : 0)
        .tag("order", annotation.substring(annotation.indexOf('/') + 1))
        .description("1 while a request annotation on the StatefulSet is pending")
        .register(registry);
  }

  private void show(String name, String description, ToDoubleFunction<SetMeasurements> value) {
    Gauge.builder("setkeeper." + name, this, meters -> value.applyAsDouble(meters.latest))
        .description(description)
        .register(registry);
  }

  private double lag() {
    OptionalLong known = latest.lag();
    return known.isPresent() ? known.getAsLong() : Double.NaN;
  }

  private double age() {
    return Duration.between(lastStep, clock.instant()).toMillis() / 1000.0;
  }

  @Override
  public void taken(Reconciliation step, Instant begun) {
    Instant now = clock.instant();
    lastStep = now;
    steps.record(Duration.between(begun, now));
    registry
        .counter(
            "setkeeper.decisions",
            "rule",
            step.decision().reason().rule(),
            "kind",
            step.decision().kind())
        .increment();
    if (step.decision() instanceof Decision.Act act) {
      String action = MetricLabels.of(act.action());
      String outcome = step.outcome().map(MetricLabels::of).orElse("none");
      registry.counter("setkeeper.actions", "action", action, "outcome", outcome).increment();
    }
    latest = latest.next(step.snapshot());
    standby.show(step);
    users = step.snapshot().users();
    condition = step.snapshot().selfPod().flatMap(Pod::condition).map(MemberCondition::kind);
    placement.showPoints(SinglePoint.of(step.snapshot()));
  }

  /** The listener that shows a sharded cluster while this sidecar coordinates it. */
  public ClusterPass.Listener ofCluster() {
    return new ClusterMetrics(registry);
  }

  /** Adds the vital signs, and returns their monitor. */
  public VitalsMonitor ofVitals(VitalsMonitor.Access access, InstantSource timeOfDay) {
    VitalsMonitor monitor = new VitalsMonitor(access, new VitalMetrics(registry), timeOfDay, clock);
    vitals = Optional.of(monitor);
    return monitor;
  }

  /** Updates the metrics that are read on demand. */
  public void beforeScrape() throws InterruptedException {
    if (vitals.isPresent()) {
      vitals.get().awaitReading();
    }
  }

  /** Shows the members whose nodes have failed. */
  public void nodesFailed(List<NodeFailure> failures) {
    placement.showFailures(failures);
  }

  /** Shows whether this pod fails to connect to its own routable name. */
  public void ownNameUnreachable(boolean fails) {
    isOwnNameUnreachable = fails;
  }

  /** Shows whether this pod is ready. */
  public void readiness(BooleanSupplier ready) {
    // A gauge holds a supplier, but any other object only weakly: it would soon be collected.
    Gauge.builder("setkeeper.ready", () -> ready.getAsBoolean() ? 1 : 0)
        .description("1 while this pod is ready, as far as the sidecar can tell")
        .register(registry);
  }

  /** Shows for how long the set has committed no write. An idle primary writes every 10 seconds. */
  public void commitAge(Supplier<Optional<Duration>> age) {
    commitAge = age;
  }

  /** Counts a request that the API server refused or did not answer. */
  public void refused(String what) {
    registry.counter("setkeeper.api.refusals", "what", what).increment();
  }

  /** Counts a failure of this pod's mongod. */
  public void mongodEnded(ExitReason reason) {
    registry.counter("setkeeper.mongod.failures", "reason", reason.metricLabel()).increment();
  }

  /** Shows the time of this member's latest rollback. Without one, the metric does not exist. */
  public void rolledBack(Instant at) {
    if (lastRollback.getAndSet(at).equals(NEVER_READ)) {
      Gauge.builder(
              "setkeeper.last.rollback.timestamp", lastRollback, it -> it.get().getEpochSecond())
          .baseUnit("seconds")
          .description("When this member last rolled back writes, as a Unix timestamp")
          .register(registry);
    }
  }

  /** Notes whether this pod's mongod refuses the sidecar's credentials. */
  public void authRefused(boolean isRefused) {
    authRefused = isRefused;
  }

  /** Shows when mongod's certificate expires. Without TLS, these metrics do not exist. */
  public void certificateExpires(Instant expiry, Instant deadline) {
    renewalDeadline = deadline;
    if (certificateExpiry.getAndSet(expiry).equals(NEVER_READ)) {
      Gauge.builder(
              "setkeeper.certificate.expiry.timestamp",
              certificateExpiry,
              latestExpiry -> latestExpiry.get().getEpochSecond())
          .baseUnit("seconds")
          .description("When the certificate of this mongod expires, as a Unix timestamp")
          .register(registry);
      Gauge.builder(
              "setkeeper.certificate.renewal.deadline.timestamp",
              () -> renewalDeadline.getEpochSecond())
          .baseUnit("seconds")
          .description("When the renewal of this certificate is late, as a Unix timestamp")
          .register(registry);
    }
  }

  /** The label values of actions and outcomes. */
  public static final class MetricLabels {
    private MetricLabels() {}

    /** The name of an action in the metrics. */
    public static String of(Action action) {
      return switch (action) {
        case Action.TakeLease take -> "take-lease";
        case Action.WriteRecord write -> "write-record";
        case Action.Initiate initiate -> "initiate";
        case Action.Reconfig reconfig -> "reconfig";
        case Action.ForceReconfig force -> "force-reconfig";
        case Action.StepUp up -> "step-up";
        case Action.StepDown down -> "step-down";
        case Action.FailOver failOver -> "fail-over";
        case Action.AbortCatchUp abort -> "abort-catch-up";
        case Action.RestartMongod restart -> "restart-mongod";
        case Action.Freeze freeze -> "freeze";
        case Action.RaiseCompatibility raise -> "raise-compatibility";
        case Action.OnSource onSource -> of(onSource.action());
        case Action.ChangeUser user -> "change-user";
      };
    }

    static String of(Outcome outcome) {
      return switch (outcome) {
        case Outcome.Done done -> "done";
        case Outcome.Stale stale -> "stale";
        case Outcome.Refused refused -> "refused";
        case Outcome.Unknown unknown -> "unknown";
      };
    }
  }
}
