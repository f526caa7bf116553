package io.setkeeper.simulator.keeper;

import io.setkeeper.core.stall.MemberCondition;
import io.setkeeper.core.stall.ProgressSample;
import io.setkeeper.core.stall.StallDetector;
import io.setkeeper.core.stall.StallTimeout;
import io.setkeeper.core.state.FailoverSettings;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The thread that samples a sidecar's mongod for the production {@link StallDetector} (module
 * keeper, StallMonitor).
 */
final class ProgressSampler {
  private static final long TIMEOUT = 2_000;

  private final StallDetector detector = new StallDetector();
  private final SimulationContext context;
  private final String self;
  private final RemoteCalls calls;
  private final Supplier<Instant> clock;
  private final Runnable onChange;
  private StallTimeout timeout = StallTimeout.DEFAULT;
  private Duration electionTimeout = FailoverSettings.MONGODB.electionTimeout();
  private boolean isSampled;
  private boolean answers;

  ProgressSampler(
      SimulationContext context,
      String self,
      RemoteCalls calls,
      Supplier<Instant> clock,
      Runnable onChange) {
    this.context = context;
    this.self = self;
    this.calls = calls;
    this.clock = clock;
    this.onChange = onChange;
  }

  /** Takes samples until the sidecar exits. */
  void run() {
    calls.after(detector.interval().toMillis(), () -> sample(this::run));
  }

  void taken(Snapshot snapshot) {
    if (snapshot.statefulSet() instanceof StatefulSetView.Known set) {
      timeout = set.annotations().stallTimeout();
    }
    if (snapshot.ownMongod() instanceof Mongod.InSet own) {
      electionTimeout = own.config().failover().electionTimeout();
      isSampled = own.state() != MemberState.ARBITER;
    } else {
      isSampled = snapshot.ownMongod() instanceof Mongod.Unknown;
    }
  }

  Optional<MemberCondition> condition() {
    return detector.condition();
  }

  /** Returns the pods, where the sidecar's own has the condition that was last seen. */
  List<Pod> in(List<Pod> pods) {
    return context.mongods().hasStalls()
        ? pods.stream()
            .map(it -> it.name().equals(self) ? it.withCondition(condition()) : it)
            .toList()
        : pods;
  }

  /** Takes a sample before an action, unless that would only wait for a silent mongod. */
  void confirm(Runnable then) {
    if (answers) {
      sample(then);
    } else {
      then.run();
    }
  }

  private void sample(Runnable then) {
    ProgressSample sample = isSampled ? read() : new ProgressSample.Failed();
    if (sample instanceof ProgressSample.TimedOut) {
      calls.after(TIMEOUT, () -> add(sample, then));
    } else {
      add(sample, then);
    }
  }

  private ProgressSample read() {
    boolean withActivity = detector.needsActivity(context.timeline().instant());
    return context
        .mongods()
        .at(self)
        .map(it -> it.progress(withActivity, !context.mutation().ignoresLocks()))
        .orElseGet(ProgressSample.NotListening::new);
  }

  private void add(ProgressSample sample, Runnable then) {
    Optional<MemberCondition> before = condition();
    answers = sample instanceof ProgressSample.Answered;
    detector.add(sample, timeout.given(electionTimeout), context.timeline().instant(), clock.get());
    if (!condition().equals(before)) {
      onChange.run();
    }
    then.run();
  }
}
