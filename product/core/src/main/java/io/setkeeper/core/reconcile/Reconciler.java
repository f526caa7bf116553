package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The function that picks the next action of a sidecar: snapshot in, decision out. It ensures that
 * only the right sidecar acts:
 *
 * <ul>
 *   <li><b>The set has a primary:</b> the sidecar of the writable primary applies the rules of
 *       {@link PrimaryReconciler}. MongoDB lets at most one primary commit a config, and every
 *       reconfig names the (term, version) that it is based on. So two sidecars can't undo each
 *       other's changes.
 *   <li><b>The set has no primary:</b> MongoDB elects one. A sidecar may ask its own mongod to run
 *       for election at once, if there is nothing to wait for ({@link ElectionTrigger}), and does
 *       nothing else.
 *   <li><b>A pod is replaced:</b> its sidecar writes into the state ConfigMap that its member may
 *       end, and later that it is back ({@link TerminationGrants}).
 *   <li><b>The set is not initiated:</b> the sidecar of the lowest ordinal initiates it, in durable
 *       steps ({@link Initiation}).
 *   <li><b>The pods join a running set:</b> nobody initiates, and one sidecar acts for a primary
 *       that is not a pod ({@link Joining}).
 *   <li><b>A member is stalled:</b> its own sidecar has another member elected, and its mongod
 *       restarted ({@link StallRecovery}).
 *   <li><b>The majority is lost for good:</b> the sidecar of the survivor that a user's request
 *       names forces the config ({@link Recovery}).
 * </ul>
 *
 * <p>The sidecars wait for what is unknown, and never treat it as empty, dead or gone. {@link
 * #decide} has the precedence of the rules, from top to bottom.
 */
public final class Reconciler {
  /** The rules after those in {@link #decide}. The first one that has something to say decides. */
  private static final List<Function<Pass, Optional<Decision>>> THEN =
      List.of(
          Pass::recoverFromStall,
          Pass::recordRoleOfSite,
          Pass::beginJoin,
          Pass::grantTermination,
          Pass::actAsPrimary,
          Pass::runForElection,
          Pass::followSource);

  private Reconciler() {}

  /**
   * Decides the next action of the sidecar that took the snapshot.
   *
   * @param now the time to compare the Lease's expiry with
   */
  public static Decision decide(Snapshot snapshot, Policy policy, Instant now) {
    // 1. Without a StatefulSet that allows changes, only the fence applies.
    Optional<Decision> hold = hold(snapshot);
    if (hold.isPresent()) {
      return Fencing.decide(snapshot, now).orElse(hold.get());
    }
    StatefulSetView.Known wanted = (StatefulSetView.Known) snapshot.statefulSet();

    // 2. A requested recovery. A refused request blocks nothing: it may be an old one.
    Optional<Decision> recovery = Recovery.decide(snapshot, wanted);
    if (recovery.isPresent() && !(recovery.get() instanceof Decision.Refuse)) {
      return recovery.get();
    }

    // 3. A member whose config may have been replaced does nothing under it.
    Optional<Decision> fence = Fencing.decide(snapshot, now);
    if (fence.isPresent()) {
      return fence.get();
    }

    // 4. A member that has stalled is frozen, or released.
    Optional<Decision> probation = StallRecovery.probation(snapshot, wanted, policy, now);
    if (probation.isPresent() && probation.get() instanceof Decision.Act) {
      return probation.get();
    }

    // 5. All other rules. A probation is more worth reporting than who is primary.
    Decision next = new Pass(snapshot, wanted, policy, now).decide();
    if (probation.isPresent() && next.reason().rule().equals(SecondaryReconciler.RULE)) {
      next = probation.get();
    }

    // 6. Unless there is something to do, the refusal of the recovery is reported.
    return next instanceof Decision.Act ? next : recovery.orElse(next);
  }

  /** Why the set must not be changed; empty only if the StatefulSet is known. */
  private static Optional<Decision> hold(Snapshot snapshot) {
    return switch (snapshot.statefulSet()) {
      case StatefulSetView.Unknown(String why) ->
          Optional.of(waits("statefulset-known", "Waiting for the StatefulSet to be read", why));
      case StatefulSetView.Absent() ->
          Optional.of(
              waits(
                  "statefulset-known",
                  "Changing nothing: the StatefulSet is gone",
                  "without it the desired members are unknown, and no member is removed"));
      case StatefulSetView.Known wanted when wanted.paused() ->
          Optional.of(
              waits(
                  "paused",
                  "Changing nothing: the set is paused",
                  "the StatefulSet has the annotation setkeeper.io/paused"));
      case StatefulSetView.Known wanted -> MemberRenaming.refusal(snapshot, wanted);
    };
  }

  /** The input of the rules in {@link #THEN}, and the condition under which each applies. */
  private record Pass(Snapshot snapshot, StatefulSetView.Known wanted, Policy policy, Instant now) {
    Decision decide() {
      for (Function<Pass, Optional<Decision>> rule : THEN) {
        Optional<Decision> decision = rule.apply(this);
        if (decision.isPresent()) {
          return decision.get();
        }
      }
      return byOwnMongod();
    }

    Optional<Decision> recoverFromStall() {
      return StallRecovery.decide(snapshot, wanted, policy, now);
    }

    Optional<Decision> recordRoleOfSite() {
      return SiteRules.recordStandby(snapshot, wanted)
          .or(() -> SiteRules.recordDemotion(snapshot))
          .map(it -> wanted.fresh() ? it : new Decision.ReadAgain(it.reason()));
    }

    Optional<Decision> beginJoin() {
      return isJoining() && snapshot.record() instanceof PersistedState.None
          ? Joining.begin(snapshot, wanted, snapshot.join().orElseThrow())
          : Optional.empty();
    }

    Optional<Decision> grantTermination() {
      return snapshot.ownMongod() instanceof Mongod.InSet own
          ? TerminationGrants.decide(snapshot, own, now)
          : Optional.empty();
    }

    Optional<Decision> actAsPrimary() {
      return snapshot.ownMongod() instanceof Mongod.InSet own && own.writable()
          ? Optional.of(PrimaryReconciler.decide(snapshot, wanted, own, policy, now))
          : Optional.empty();
    }

    Optional<Decision> runForElection() {
      return snapshot.ownMongod() instanceof Mongod.InSet own
          ? ElectionTrigger.decide(snapshot, own, now)
          : Optional.empty();
    }

    Optional<Decision> followSource() {
      return isJoining()
          ? Optional.of(Joining.decide(snapshot, wanted, policy, now))
          : Optional.empty();
    }

    private Decision byOwnMongod() {
      return switch (snapshot.ownMongod()) {
        case Mongod.Unknown _ when snapshot.pods().isEmpty() ->
            wanted.replicas() == 0
                ? waits(
                    "own-mongod",
                    "Changing nothing: the set is stopped",
                    "its StatefulSet has 0 replicas")
                : waits("own-mongod", "Waiting for the first pod", "the StatefulSet has none yet");
        case Mongod.Unknown unknown ->
            waits("own-mongod", "Waiting for this pod's mongod to answer", unknown.why());
        case Mongod.Removed own -> SecondaryReconciler.removed(snapshot, wanted, own);
        case Mongod.Uninitiated own -> Initiation.decide(snapshot, wanted, own, policy, now);
        case Mongod.InSet own -> SecondaryReconciler.follow(snapshot, wanted, own);
      };
    }

    /** A StatefulSet without pods is reported as any other. */
    private boolean isJoining() {
      return snapshot.join().isPresent()
          && !(snapshot.pods().isEmpty() && snapshot.ownMongod() instanceof Mongod.Unknown);
    }
  }

  private static Decision waits(String rule, String what, String why) {
    return new Decision.Wait(Reason.of(rule, what, why));
  }
}
