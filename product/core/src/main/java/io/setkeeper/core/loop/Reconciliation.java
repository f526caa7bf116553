package io.setkeeper.core.loop;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.invariant.HealthyMajority;
import io.setkeeper.core.invariant.OneVotingChange;
import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.reconcile.Reconciler;
import io.setkeeper.core.reconcile.ReconfigPreconditions;
import io.setkeeper.core.reconcile.StallRecovery;
import io.setkeeper.core.stall.StallMemory;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.SidecarMemory;
import io.setkeeper.core.state.Snapshot;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * One pass of the control loop: take a snapshot, decide, make at most one change.
 *
 * @param snapshot what the decision is based on
 * @param outcome the outcome of the action; empty if there was none
 * @param memory what the sidecar remembers for the next pass
 */
public record Reconciliation(
    Snapshot snapshot, Decision decision, Optional<Outcome> outcome, SidecarMemory memory) {

  /** Runs one pass. */
  public static Reconciliation run(
      ClusterAccess cluster, Policy policy, InstantSource clock, SidecarMemory memory) {
    Plan plan =
        plan(cluster.snapshot(ClusterAccess.Freshness.CACHED), memory, policy, clock.instant());
    if (plan.needsFreshSnapshot()) {
      plan = plan(cluster.snapshot(ClusterAccess.Freshness.FRESH), memory, policy, clock.instant());
    }
    Snapshot snapshot = plan.snapshot();
    Optional<Outcome> outcome =
        plan.action()
            .map(action ->
                ReconfigInvariants.violation(snapshot, action)
                    .<Outcome>map(violation -> new Outcome.Refused(violation.toString()))
                    .orElseGet(() -> cluster.perform(action)));
    return plan.with(outcome);
  }

  /** Decides on a snapshot: the part of a pass between reading and acting. */
  public static Plan plan(Snapshot read, SidecarMemory memory, Policy policy, Instant now) {
    Snapshot snapshot =
        read.withMemory(
            memory
                .having(read, now)
                .withStalls(StallRecovery.remember(memory.stalls(), read, now)));
    return new Plan(snapshot, Reconciler.decide(snapshot, policy, now));
  }

  /** A pass that has decided, but not acted yet. */
  public record Plan(Snapshot snapshot, Decision decision) {
    /** Whether the pass must read everything from the API server itself before it acts. */
    public boolean needsFreshSnapshot() {
      return decision instanceof Decision.ReadAgain;
    }

    /** The action to carry out; empty if there is none. */
    public Optional<Action> action() {
      return decision instanceof Decision.Act act ? Optional.of(act.action()) : Optional.empty();
    }

    /** The complete pass, with the outcome of its action. */
    public Reconciliation with(Optional<Outcome> outcome) {
      StallMemory stalls = snapshot.memory().stalls();
      StallMemory moved =
          StallRecovery.fault(snapshot.selfPod())
              .filter(_ -> isDone(outcome))
              .map(stalls::havingFailedOver)
              .orElse(stalls);
      boolean isProbation = decision.reason().rule().equals(StallRecovery.PROBATION);
      SidecarMemory memory =
          switch (action().orElse(null)) {
            case Action.StepUp(long term) -> snapshot.memory().havingRun(term);
            case Action.FailOver _ -> snapshot.memory().withStalls(moved.havingRequestedElection());
            case Action.StepDown _ when decision.reason().rule().equals(StallRecovery.RULE) ->
                snapshot.memory().withStalls(moved);
            case Action.RestartMongod(var reason) when isDone(outcome) ->
                snapshot.memory().withStalls(stalls.havingRestarted(reason));
            case Action.Freeze(var period, Instant until) when isProbation && isDone(outcome) ->
                snapshot.memory().withStalls(stalls.havingHeld(Optional.of(until)));
            case Action.Freeze(var period, Instant until) when isDone(outcome) ->
                snapshot.memory().havingFrozen(until);
            case null, default -> snapshot.memory();
          };
      return new Reconciliation(snapshot, decision, outcome, memory);
    }

    private static boolean isDone(Optional<Outcome> outcome) {
      return outcome.filter(Outcome.Done.class::isInstance).isPresent();
    }
  }

  /**
   * The invariants that the sidecar checks itself, right before each {@code replSetReconfig}.
   *
   * <p>The rules already keep them, and the simulator tests that they do. This check is the last
   * line of defence against a fault in a rule: the reconfig is refused instead of sent. It shares
   * no code with {@link ReconfigPreconditions}. A forced reconfig is exempt, because a person
   * ordered it when the majority was gone.
   */
  static final class ReconfigInvariants {

    /** Returns the invariant that the action would violate; empty if it violates none. */
    static Optional<Violation> violation(Snapshot snapshot, Action action) {
      return action instanceof Action.OnSource(var primary, Action sent)
          ? Optional.ofNullable(snapshot.sources().get(primary))
              .flatMap(it -> violationOn(it, sent))
          : violationOn(snapshot.ownMongod(), action);
    }

    private static Optional<Violation> violationOn(Mongod primary, Action action) {
      return action instanceof Action.Reconfig(var from, var to)
              && primary instanceof Mongod.InSet own
          ? OneVotingChange.asked(from, to, own.committed())
              .or(() -> HealthyMajority.asked(to, own))
          : Optional.empty();
    }
  }
}
