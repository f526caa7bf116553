package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.quorum.MemberPods;
import io.setkeeper.core.quorum.Quorum;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rule that steps a primary down before its pod ends, so that no client's write fails. When a
 * primary steps down, MongoDB asks a caught-up secondary to run for election (recorded: step_down;
 * 1.1 s without a primary, and none of the retryable writes failed).
 *
 * <p>Why this is safe: a step-down without {@code force} waits until another electable member has
 * everything that the primary has.
 *
 * <p>If several pods that are to come back terminate together, the lowest ordinal ends first, and
 * the others wait for its return ({@link PreStopCheck}). So a primary stays primary until it is its
 * turn, and may switch over to a member that ends after it. A member that was scaled down never
 * takes over. If no member can take over, the primary stays as long as it may.
 *
 * <p>A pod that was just replaced has a new IP. A driver that still tries the old one finds the
 * member only after its connect time-out. If that member took over, writes would stall until then.
 * MongoDB chooses the successor, so the primary waits until the mongod of every electable member
 * has run for this time. It accepts writes meanwhile.
 */
final class GracefulStepDown {
  private static final String RULE = "hand-over-before-leaving";

  /** The connect time-out of MongoDB's Java driver. */
  private static final Duration FOR_CLIENTS = Duration.ofSeconds(10);

  /** The part of the hook's time that is kept for the step-down and the election. */
  private static final Duration FOR_STEP_DOWN = Duration.ofSeconds(10);

  private GracefulStepDown() {}

  static Optional<Decision> decide(PrimaryView view, Instant now) {
    Optional<Pod> self = view.snapshot().selfPod().filter(Pod::terminating);
    if (self.isEmpty()
        || view.wanted().removesAllPods()
        || isBeforeItsTurn(view, self.get())
        || !hasSuccessor(view, self.get())) {
      return Optional.empty();
    }
    Optional<Pod> justStarted =
        electable(view)
            .flatMap(member -> MemberPods.of(view.snapshot(), view.config(), member).stream())
            .filter(pod -> hasJustStarted(pod, now))
            .findFirst();
    if (justStarted.isPresent() && mayWait(view, self.get(), now)) {
      return Optional.of(
          new Decision.Wait(
              Reason.of(
                  RULE,
                  "Waiting a moment before stepping down",
                  "%s could take over and has just started, so clients may not reach it yet"
                      .formatted(justStarted.get().name()))));
    }
    return Optional.of(
        new Decision.Act(
            new Action.StepDown(),
            Reason.of(
                RULE,
                "Stepping down",
                "this pod is terminating, and another electable member is caught up")));
  }

  /** Whether the pod's mongod is new. The start time is by the clock of another node. */
  private static boolean hasJustStarted(Pod pod, Instant now) {
    return !pod.terminating()
        && pod.mongod()
            .filter(it -> Duration.between(it.since(), now).abs().compareTo(FOR_CLIENTS) < 0)
            .isPresent();
  }

  /** Whether the hook has time to spare, and no other terminating pod waits for this one. */
  private static boolean mayWait(PrimaryView view, Pod self, Instant now) {
    Duration spare = PreStopCheck.timeout(self.grace().orElseThrow()).minus(FOR_STEP_DOWN);
    return view.snapshot().memory().terminatesForLessThan(spare, now)
        && view.snapshot().pods().stream()
            .filter(p -> p.terminating() && p.ordinal() != self.ordinal())
            .allMatch(p -> p.ordinal() < self.ordinal() && view.wanted().wants(p.ordinal()));
  }

  /**
   * Whether another pod ends before this one. A pod without a recent heartbeat does not count: its
   * node may be off for good.
   */
  private static boolean isBeforeItsTurn(PrimaryView view, Pod self) {
    return view.snapshot().pods().stream()
        .filter(p -> p.terminating() && p.ordinal() < self.ordinal())
        .filter(p -> view.wanted().wants(p.ordinal()))
        .flatMap(p -> view.memberOf(p).stream())
        .flatMap(m -> view.own().peer(m.id()).stream())
        .anyMatch(p -> Quorum.hasRecentHeartbeat(p, view.own()));
  }

  private static boolean hasSuccessor(PrimaryView view, Pod self) {
    return electable(view)
        .anyMatch(m ->
            view.snapshot()
                .pod(m.host())
                .filter(p -> p.terminating() && !endsLater(view, p, self))
                .isEmpty());
  }

  private static Stream<Member> electable(PrimaryView view) {
    return view.config().members().stream().filter(m -> !view.isSelf(m) && view.isElectable(m));
  }

  private static boolean endsLater(PrimaryView view, Pod pod, Pod self) {
    return view.wanted().wants(pod.ordinal()) && pod.ordinal() > self.ordinal();
  }
}
