package io.setkeeper.core.loop;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.ConfigDiff;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.reconcile.DesiredMembers;
import io.setkeeper.core.reconcile.MemberIdReservation;
import io.setkeeper.core.reconcile.Reconciler;
import io.setkeeper.core.reconcile.StallRecovery;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The explanation of what a sidecar would do. Nothing is changed.
 *
 * @param snapshot what the explanation is based on
 * @param decision the next change, or why there is none, with rule and quorum. If new {@code _id}s
 *     must be reserved first, it is the change that needs them.
 * @param diff what the next change does to the config, one line per change; empty if it does not
 *     affect the config
 * @param endState what all changes lead to; empty while this sidecar's mongod is not in a set
 * @param toTheEnd what all changes together do to the config
 */
public record DryRun(
    Snapshot snapshot,
    Decision decision,
    List<String> diff,
    Optional<DesiredMembers> endState,
    List<String> toTheEnd) {

  public DryRun {
    diff = List.copyOf(diff);
    toTheEnd = List.copyOf(toTheEnd);
  }

  /**
   * Explains the decision of the sidecar that took the snapshot. A reader outside the pods has no
   * history, so it begins with this snapshot.
   *
   * @param now the time to compare the Lease's expiry with
   */
  public static DryRun of(Snapshot observed, Policy policy, Instant now) {
    Reconciliation.Plan plan =
        Reconciliation.plan(withWorkingDisks(observed), observed.memory(), policy, now);
    Snapshot snapshot = plan.snapshot();
    Decision decision = next(plan, policy, now);
    Optional<DesiredMembers> end = endState(snapshot, policy);
    return new DryRun(
        snapshot,
        decision,
        diff(decision),
        end,
        end.map(e -> toTheEnd(snapshot, e, decision)).orElse(List.of()));
  }

  /**
   * Explains the decision that counts for the whole set, for a reader outside the pods: that of the
   * writable primary's sidecar. Without a primary it is that of a sidecar that would act, or else
   * of one that needs a person's help, or else of the one whose mongod knows most. Among equals it
   * is the lowest ordinal.
   */
  public static DryRun ofSet(Snapshot observed, Policy policy, Instant now) {
    DryRun decisive = of(observed, policy, now);
    int most = -1;
    for (Pod pod : observed.pods()) {
      DryRun candidate = of(observed.seenFrom(pod.name()), policy, now);
      int weight = weight(candidate);
      if (weight > most) {
        most = weight;
        decisive = candidate;
      }
    }
    return decisive;
  }

  /** A reader makes no test writes. It assumes that a member without a stall would pass. */
  private static Snapshot withWorkingDisks(Snapshot observed) {
    return observed.selfPod().filter(Pod::isStalled).isEmpty()
        ? observed
        : observed.withJournalSyncs(
            StallRecovery.podsToTest(observed).stream()
                .collect(Collectors.toMap(Pod::name, _ -> Duration.ZERO)));
  }

  private static int weight(DryRun dryRun) {
    Mongod own = dryRun.snapshot().ownMongod();
    if (own instanceof Mongod.InSet in && in.writable()) {
      return 100;
    }
    int byDecision =
        switch (dryRun.decision()) {
          case Decision.Act act -> 40;
          case Decision.ReadAgain again -> 40;
          case Decision.Refuse refuse -> 30;
          case Decision.Wait wait -> 0;
          case Decision.Converged converged -> 0;
        };
    return byDecision
        + switch (own) {
          case Mongod.InSet in when in.state().readable() -> 3;
          case Mongod.InSet in -> 2;
          case Mongod.Removed removed -> 1;
          case Mongod.Uninitiated uninitiated -> 1;
          case Mongod.Unknown unknown -> 0;
        };
  }

  /**
   * The next change that matters to a reader. That {@code _id}s are reserved before members are
   * added is a detail.
   */
  private static Decision next(Reconciliation.Plan plan, Policy policy, Instant now) {
    return plan.decision() instanceof Decision.Act(Action.WriteRecord write, var reason)
            && MemberIdReservation.isReservation(write)
        ? Reconciler.decide(plan.snapshot().withRecord(write.to()), policy, now)
        : plan.decision();
  }

  private static List<String> diff(Decision decision) {
    return decision instanceof Decision.Act act ? diff(act.action()) : List.of();
  }

  private static List<String> diff(Action action) {
    return switch (action) {
      case Action.OnSource(var primary, Action sent) -> diff(sent);
      case Action.Reconfig(var from, var to) -> ConfigDiff.between(from, to);
      case Action.ForceReconfig(var from, var to, _, _) -> ConfigDiff.between(from, to);
      case Action.Initiate(var record, var config) ->
          ConfigDiff.between(ReplicaSetConfig.initial(config.setName(), List.of()), config);
      case Action.TakeLease lease -> List.of();
      case Action.WriteRecord record -> List.of();
      case Action.StepUp stepUp -> List.of();
      case Action.StepDown stepDown -> List.of();
      case Action.FailOver failOver -> List.of();
      case Action.AbortCatchUp abort -> List.of();
      case Action.RestartMongod restart -> List.of();
      case Action.Freeze freeze -> List.of();
      case Action.RaiseCompatibility raise -> List.of();
      case Action.ChangeUser user -> List.of();
    };
  }

  private static Optional<DesiredMembers> endState(Snapshot snapshot, Policy policy) {
    return snapshot.ownMongod() instanceof Mongod.InSet own
            && snapshot.statefulSet() instanceof StatefulSetView.Known set
        ? Optional.of(DesiredMembers.of(snapshot, set, own, policy))
        : Optional.empty();
  }

  private static List<String> toTheEnd(Snapshot snapshot, DesiredMembers end, Decision next) {
    if (!(snapshot.ownMongod() instanceof Mongod.InSet own)) {
      return List.of();
    }
    ReplicaSetConfig withSettings =
        next instanceof Decision.Act(Action.Reconfig reconfig, var reason)
            ? reconfig.to()
            : own.config();
    return ConfigDiff.between(
        own.config(),
        withSettings.withMembers(
            end.members().stream().map(DesiredMembers.Wanted::member).toList()));
  }
}
