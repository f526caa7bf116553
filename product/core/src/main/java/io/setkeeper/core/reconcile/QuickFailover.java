package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.FailoverSettings;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.time.Duration;
import java.util.Optional;

/**
 * The rule that shortens the wait for a silent primary, by three settings of the config. A machine
 * that loses power closes no socket, so each of mongod's waits runs to its timeout:
 *
 * <ol>
 *   <li>The election begins after the election timeout, plus up to 15 %.
 *   <li>The winner's catch-up waits for a heartbeat to each member, up to the heartbeat timeout.
 *   <li>A secondary waits for the silent primary's oplog for half the election timeout, plus the
 *       parameter {@code oplogNetworkTimeoutBufferSeconds}, which only mongod's start can set. By
 *       then the heartbeat has failed, so it does not choose that member again. (The fetcher reads
 *       the election timeout when it connects.)
 *   <li>A secondary's report of its progress waits for 30 s, and no setting changes that. Until
 *       then the new primary learns of its progress from heartbeats, so a majority write takes up
 *       to one heartbeat interval.
 * </ol>
 *
 * <p>Why this is safe:
 *
 * <ul>
 *   <li>The settings decide when a member runs for election, not who wins. A winner needs a
 *       majority of the votes, so it has every write that a majority has acknowledged. No member
 *       and no vote changes: {@code {0* 1 2} → {0* 1 2}}.
 *   <li>No catch-up is cut short. It gets no limit: it lasts while a member that answers heartbeats
 *       has newer writes. Only the wait for a member that does not answer is shorter.
 *   <li>The mongods detect the failure themselves. A sidecar that hangs or is cut off elects
 *       nobody, and delays no election.
 *   <li>The election timeout is longer than 2 s plus a heartbeat interval, so a primary that stands
 *       still for 2 s stays primary.
 * </ul>
 *
 * <p>The limit: after a recovery, {@link Fencing} must act on a returning member within the
 * election timeout. A running sidecar does. One that starts several seconds after its mongod is too
 * late, where it had 10 s with MongoDB's default. Then only the deleted PVCs protect the set, as
 * without a sidecar.
 *
 * <p>Without the annotation, two kinds of sets keep their settings: one whose settings a person has
 * changed, and one whose voters are all on one node, where no member outlives the primary's
 * machine.
 */
final class QuickFailover {
  private static final String RULE = "quick-failover";

  private QuickFailover() {}

  static Optional<Decision> decide(PrimaryView view) {
    AnnotationSpec annotations = view.wanted().annotations();
    if (!annotations.electionTimeoutIsKnown()) {
      return Optional.empty();
    }
    if (annotations.electionTimeout().isPresent()) {
      return change(
          view, annotations.electionTimeout().get(), Annotations.ELECTION_TIMEOUT + " says so");
    }
    // Without a healthy majority with data, the reconfig would wait: with some arbiters for ever.
    return view.config().failover().isCustom() || !spansNodes(view) || !view.quorum().isMet()
        ? Optional.empty()
        : change(
            view,
            FailoverSettings.QUICK,
            ("the voters are on several nodes, and writes stall for this long when the primary's"
                    + " node fails; %s overrides the timeout")
                .formatted(Annotations.ELECTION_TIMEOUT));
  }

  private static boolean spansNodes(PrimaryView view) {
    return view.config().voters().stream()
            .flatMap(voter -> view.snapshot().pod(voter.host()).stream())
            .flatMap(pod -> pod.placement().node().stream())
            .distinct()
            .count()
        > 1;
  }

  private static Optional<Decision> change(PrimaryView view, Duration timeout, String why) {
    ReplicaSetConfig next = view.config().withFailover(view.config().failover().waiting(timeout));
    return next.equals(view.config())
        ? Optional.empty()
        : Optional.of(
            view.reconfig(
                next,
                RULE,
                "Setting the election timeout to %d s".formatted(timeout.toSeconds()),
                why));
  }
}
