package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Instant;
import java.util.Optional;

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
 * Fencing} comes before all of this: a member that still has a config from before a recovery does
 * nothing under it.
 */
public final class Reconciler {
  private Reconciler() {}

  /**
   * Decides the next action of the sidecar that took the snapshot.
   *
   * @param now the time to compare the Lease's expiry with
   */
  public static Decision decide(Snapshot snapshot, Policy policy, Instant now) {
    return Fencing.check(snapshot, byStatefulSet(snapshot, policy, now), now);
  }

  private static Decision byStatefulSet(Snapshot snapshot, Policy policy, Instant now) {
    return switch (snapshot.statefulSet()) {
      case StatefulSetView.Unknown(String why) ->
          waits("statefulset-known", "Waiting for the StatefulSet to be read", why);
      case StatefulSetView.Absent() ->
          waits(
              "statefulset-known",
              "Changing nothing: the StatefulSet is gone",
              "without it the desired members are unknown, and no member is removed");
      case StatefulSetView.Known wanted when wanted.paused() ->
          waits(
              "paused",
              "Changing nothing: the set is paused",
              "the StatefulSet has the annotation setkeeper.io/paused");
      case StatefulSetView.Known wanted ->
          MemberRenaming.refusal(snapshot, wanted)
              .orElseGet(() -> decide(snapshot, wanted, policy, now));
    };
  }

  private static Decision decide(
      Snapshot snapshot, StatefulSetView.Known wanted, Policy policy, Instant now) {
    Optional<Decision> byOrder = Recovery.decide(snapshot, wanted);
    // A refused order does not block other actions: it may be an old one that nobody removed.
    if (byOrder.isPresent() && !(byOrder.get() instanceof Decision.Refuse)) {
      return byOrder.get();
    }
    Decision decision =
        StallRecovery.decide(
            snapshot, wanted, policy, () -> withoutOrder(snapshot, wanted, policy, now), now);
    return decision instanceof Decision.Act ? decision : byOrder.orElse(decision);
  }

  private static Decision withoutOrder(
      Snapshot snapshot, StatefulSetView.Known wanted, Policy policy, Instant now) {
    Optional<Decision> role =
        SiteRules.recordStandby(snapshot, wanted).or(() -> SiteRules.recordDemotion(snapshot));
    if (role.isPresent()) {
      return wanted.fresh() ? role.get() : new Decision.ReadAgain(role.get().reason());
    }
    Optional<Join> join =
        snapshot
            .join()
            .filter(
                _ ->
                    !snapshot.pods().isEmpty()
                        || !(snapshot.ownMongod() instanceof Mongod.Unknown));
    Optional<Decision> begun =
        join.filter(_ -> snapshot.record() instanceof PersistedState.None)
            .flatMap(it -> Joining.begin(snapshot, wanted, it));
    if (begun.isPresent()) {
      return begun.get();
    }
    if (join.isPresent() && !(snapshot.ownMongod() instanceof Mongod.InSet)) {
      return Joining.decide(snapshot, wanted, policy, now);
    }
    return switch (snapshot.ownMongod()) {
      case Mongod.Unknown _ when snapshot.pods().isEmpty() ->
          wanted.replicas() == 0
              ? waits(
                  "own-mongod",
                  "Changing nothing: the set is stopped",
                  "its StatefulSet has 0 replicas")
              : waits("own-mongod", "Waiting for the first pod", "the StatefulSet has none yet");
      case Mongod.Unknown(String why, boolean refused, _) ->
          waits("own-mongod", "Waiting for this pod's mongod to answer", why);
      case Mongod.Removed own -> SecondaryReconciler.removed(snapshot, wanted, own);
      case Mongod.Uninitiated own -> Initiation.decide(snapshot, wanted, own, policy, now);
      case Mongod.InSet own ->
          TerminationGrants.decide(snapshot, own, now)
              .orElseGet(
                  () ->
                      own.writable()
                          ? PrimaryReconciler.decide(snapshot, wanted, own, policy, now)
                          : withoutPrimary(snapshot, wanted, own, policy, now));
    };
  }

  private static Decision withoutPrimary(
      Snapshot snapshot,
      StatefulSetView.Known wanted,
      Mongod.InSet own,
      Policy policy,
      Instant now) {
    return ElectionTrigger.decide(snapshot, own, now)
        .orElseGet(
            () ->
                snapshot.join().isPresent()
                    ? Joining.decide(snapshot, wanted, policy, now)
                    : SecondaryReconciler.follow(snapshot, wanted, own));
  }

  private static Decision waits(String rule, String what, String why) {
    return new Decision.Wait(Reason.of(rule, what, why));
  }
}
