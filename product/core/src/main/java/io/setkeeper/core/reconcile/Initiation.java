package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.KubectlCommands;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Pvc;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The rule that initiates a set, once:
 *
 * <pre>
 *   {} → {0 1 2}
 * </pre>
 *
 * <p>Two initiations would form two sets with the same name, and both would accept majority writes.
 * Nothing worse can happen. Why there is only one:
 *
 * <ol>
 *   <li>Only the sidecar of the lowest wanted ordinal continues here, and only while its own mongod
 *       has no config.
 *   <li>It continues only if every PVC of the set belongs to a pod whose mongod has answered that
 *       it is empty. All of this is read from the API server itself. A PVC whose pod does not
 *       answer, or does not exist, may hold a config, so the sidecar waits.
 *   <li>Then it creates the state ConfigMap. Kubernetes creates only one object with a given name:
 *       the creation by a second sidecar is refused, and a sidecar that sees a state ConfigMap does
 *       not create one. (The Lease only keeps the sidecars from getting this far together. A Lease
 *       alone does not fence.)
 *   <li>A state ConfigMap that says <em>initiating</em> is continued only by the pod that it names,
 *       on the same PVCs. The mongod that got the request, or was about to get it, has the config
 *       on that volume. While that volume and all others are empty, nothing was initiated. The
 *       mongod may have passed a config to others before its own volume was emptied, and they would
 *       still have it. So all of them are asked again.
 *   <li>If an earlier attempt formed a set whose volumes were all emptied since, a write of
 *       <em>initiated</em> by its primary may still be on its way. So each attempt first writes the
 *       state ConfigMap again, by compare-and-set. Only one of the two writes succeeds.
 *   <li>A state ConfigMap that says <em>initiated</em> ends this for good: an empty mongod waits
 *       until it is added. Only if every volume is known to be empty can a user's request, which
 *       names the set to give up, start again from step 3.
 * </ol>
 */
public final class Initiation {
  private static final String RULE = "initiate-once";

  private Initiation() {}

  static Decision decide(
      Snapshot snapshot,
      StatefulSetView.Known wanted,
      Mongod.Uninitiated own,
      Policy policy,
      Instant now) {
    if (own.contents() == Mongod.Contents.DATA) {
      return hasData(snapshot, wanted, policy);
    }
    if (!wanted.definesMembers()) {
      return waits(policy, "the StatefulSet is being deleted or scaled to 0");
    }
    Decision decision = byRecord(snapshot, wanted, policy, now);
    // To wait on a cached view is harmless, and the next event ends it. To act on one is not.
    boolean eventEndsIt =
        decision instanceof Decision.Wait && !dependsOnUnwatched(snapshot, wanted);
    if (wanted.fresh() || eventEndsIt) {
      return decision;
    }
    return new Decision.ReadAgain(
        Reason.of(
            RULE,
            "Reading everything again before the set is initiated",
            "a cache may be out of date"));
  }

  /**
   * Whether the decision depends on PVCs or the Lease. They are not watched, so no event reports
   * their change.
   */
  private static boolean dependsOnUnwatched(Snapshot snapshot, StatefulSetView.Known wanted) {
    boolean itsTurn =
        snapshot.selfPod().filter(p -> p.ordinal() == wanted.firstOrdinal()).isPresent();
    boolean leaseIsFree =
        switch (snapshot.lease()) {
          case LeaseView.Free free -> true;
          case LeaseView.Held held -> held.pod().equals(snapshot.self());
          case LeaseView.Unknown unknown -> false;
        };
    return itsTurn
        && (EmptyVolumeCheck.unseenPvc(snapshot).isPresent()
            || (EmptyVolumeCheck.mayHoldAConfig(snapshot).isEmpty() && !leaseIsFree));
  }

  /**
   * Refuses a mongod that already has data. The advice to initiate by hand is given only if that
   * can't form a second set.
   */
  private static Decision hasData(Snapshot snapshot, StatefulSetView.Known wanted, Policy policy) {
    boolean first =
        snapshot.record() instanceof PersistedState.None
            && snapshot.selfPod().filter(p -> p.ordinal() == wanted.firstOrdinal()).isPresent();
    return new Decision.Refuse(
        Reason.of(
            RULE,
            "Not initiating %s: this pod's mongod has databases but no replica-set config"
                .formatted(policy.setName()),
            first
                ? "the sidecar never forms a set from existing data; if no other pod is in a"
                    + " set, initiate it manually (rs.initiate with this pod's name), and the"
                    + " sidecar continues from there"
                : "an initial sync would delete that data; save it, empty the volume, and the pod is added"));
  }

  private static Decision byRecord(
      Snapshot snapshot, StatefulSetView.Known wanted, Policy policy, Instant now) {
    return switch (snapshot.record()) {
      case PersistedState.Unknown(String why) ->
          waits(policy, "the state ConfigMap can't be read: " + why);
      case PersistedState.Initiated record ->
          afterInitiation(snapshot, wanted, record, policy, now);
      case PersistedState.Initiating record -> resume(snapshot, wanted, record, policy, now);
      case PersistedState.None none -> begin(snapshot, wanted, none, policy, now);
    };
  }

  private static Decision begin(
      Snapshot snapshot,
      StatefulSetView.Known wanted,
      PersistedState from,
      Policy policy,
      Instant now) {
    Optional<Pod> self = snapshot.selfPod();
    if (self.isEmpty()) {
      return waits(policy, "the API server does not show this pod yet");
    }
    Pod pod = self.get();
    if (pod.terminating()) {
      return waits(policy, "this pod is terminating");
    }
    if (pod.ordinal() != wanted.firstOrdinal()) {
      return waitsForPod(
          "%s-%d".formatted(wanted.name(), wanted.firstOrdinal()),
          policy,
          "the sidecar of the lowest ordinal initiates the set");
    }
    Optional<String> obstacle = EmptyVolumeCheck.mayHoldAConfig(snapshot);
    if (obstacle.isPresent()) {
      return waits(policy, obstacle.get());
    }
    if (!(snapshot.lease() instanceof LeaseView.Held(String holder, Instant until)
        && holder.equals(snapshot.self())
        && now.isBefore(until))) {
      return takeLease(snapshot.lease(), policy, now);
    }
    PersistedState.Initiating record =
        new PersistedState.Initiating(
            "", pod.name(), pod.uid(), snapshot.pvcs().stream().map(Pvc::uid).toList());
    return new Decision.Act(
        new Action.WriteRecord(from, record),
        Reason.of(
            RULE,
            "Recording that " + pod.name() + " initiates the set",
            "every volume of the set is known to be empty, and "
                + (from instanceof PersistedState.None
                    ? "there is no record of a set"
                    : "an annotation requests a new set in place of " + from.identity())));
  }

  private static Decision takeLease(LeaseView lease, Policy policy, Instant now) {
    return switch (lease) {
      case LeaseView.Unknown(String why) -> waits(policy, "the Lease can't be read: " + why);
      case LeaseView.Held(String holder, Instant until) when now.isBefore(until) ->
          waits(policy, holder + " holds the Lease until " + until);
      case LeaseView.Held(String holder, Instant until) -> lease();
      case LeaseView.Free() -> lease();
    };
  }

  private static Decision lease() {
    return new Decision.Act(
        new Action.TakeLease(),
        Reason.of(RULE, "Taking the Lease for the initiation", "no other pod holds it"));
  }

  private static Decision resume(
      Snapshot snapshot,
      StatefulSetView.Known wanted,
      PersistedState.Initiating record,
      Policy policy,
      Instant now) {
    if (!record.pod().equals(snapshot.self())) {
      return waitForRecordedPod(snapshot, wanted, record, policy, now);
    }
    Optional<String> unlisted = EmptyVolumeCheck.unlistedPvcs(snapshot);
    if (unlisted.isPresent()) {
      return waits(policy, unlisted.get());
    }
    List<String> pvcs = snapshot.pvcs().stream().map(Pvc::uid).toList();
    if (!pvcs.containsAll(record.claimUids())) {
      if (isGivenUp(wanted, record)) {
        return begin(snapshot, wanted, record, policy, now);
      }
      return new Decision.Refuse(
          Reason.of(
              RULE,
              "Not initiating %s: a volume on which it may have been initiated is gone"
                  .formatted(policy.setName()),
              "the state ConfigMap names PVCs that no longer exist"
                  + howToStartAfresh(wanted, record)));
    }
    Optional<String> obstacle = EmptyVolumeCheck.mayHoldAConfig(snapshot);
    if (obstacle.isPresent()) {
      return waits(policy, obstacle.get());
    }
    List<Member> members = firstMembers(snapshot, wanted);
    Optional<HostPort> self = snapshot.selfPod().map(Pod::host);
    if (members.stream().noneMatch(m -> self.equals(Optional.of(m.host())))) {
      return waits(policy, "this pod is terminating, or was scaled down");
    }
    return new Decision.Act(
        new Action.Initiate(record, ReplicaSetConfig.initial(policy.setName(), members)),
        Reason.of(
            RULE,
            "Initiating %s with %s"
                .formatted(
                    policy.setName(),
                    members.stream()
                        .map(m -> MemberNames.of(snapshot, m))
                        .collect(Collectors.joining(", "))),
            "these pods answer and are empty, and the state ConfigMap says that this pod"
                + " initiates the set"));
  }

  /**
   * Waits for the pod that the state ConfigMap names. If that pod is gone, its sidecar is gone too
   * and does not continue, so a person may give up the initiation.
   */
  private static Decision waitForRecordedPod(
      Snapshot snapshot,
      StatefulSetView.Known wanted,
      PersistedState.Initiating record,
      Policy policy,
      Instant now) {
    String why = "the state ConfigMap names that pod";
    if (snapshot.pods().stream().anyMatch(p -> p.name().equals(record.pod()))) {
      return waitsForPod(record.pod(), policy, why);
    }
    return isGivenUp(wanted, record)
        ? begin(snapshot, wanted, record, policy, now)
        : waitsForPod(
            record.pod(),
            policy,
            why + ", but it does not exist" + howToStartAfresh(wanted, record));
  }

  /**
   * The first members: the pods that answer now and are empty, with their final hosts. An odd
   * number of them votes, at most seven.
   */
  private static List<Member> firstMembers(Snapshot snapshot, StatefulSetView.Known wanted) {
    List<Pod> pods =
        snapshot.pods().stream()
            .filter(p -> wanted.wants(p.ordinal()) && !p.terminating())
            .filter(p -> p.name().equals(snapshot.self()) || bearsData(wanted, p.ordinal()))
            .filter(p -> p.name().equals(snapshot.self()) || isEmpty(snapshot, p))
            .toList();
    int votes = VoteAssignment.wanted(pods.size());
    List<Member> members = new ArrayList<>();
    for (Pod pod : pods) {
      members.add(
          members.size() < votes
              ? Member.voter(pod.ordinal(), pod.host())
              : Member.newcomer(pod.ordinal(), pod.host()));
    }
    return members;
  }

  /**
   * Whether the pod's mongod is known to be empty. Only the mongod that initiates the set keeps its
   * data. Every other one would lose it.
   */
  private static boolean isEmpty(Snapshot snapshot, Pod pod) {
    return snapshot.mongod(pod.name()) instanceof Mongod.Uninitiated other && other.empty();
  }

  /**
   * Whether the pod becomes a data-bearing member. A member can't become an arbiter later, so
   * arbiters are left out here and added as such: see {@link MemberAddition}.
   */
  private static boolean bearsData(StatefulSetView.Known wanted, int ordinal) {
    return wanted.annotations().isKnown(ordinal) && !wanted.annotations().member(ordinal).arbiter();
  }

  private static Decision afterInitiation(
      Snapshot snapshot,
      StatefulSetView.Known wanted,
      PersistedState.Initiated record,
      Policy policy,
      Instant now) {
    boolean asksForAll =
        snapshot.selfPod().filter(p -> p.ordinal() == wanted.firstOrdinal()).isPresent();
    Optional<String> obstacle = EmptyVolumeCheck.mayHoldAConfig(snapshot);
    boolean nothingLeft = asksForAll && obstacle.isEmpty();
    if (nothingLeft && isGivenUp(wanted, record)) {
      return begin(snapshot, wanted, record, policy, now);
    }
    if (nothingLeft) {
      return new Decision.Refuse(
          Reason.of(
              RULE,
              ("Not initiating %s: the state ConfigMap names a set that no longer exists on any"
                      + " volume")
                  .formatted(policy.setName()),
              "set %s was initiated here, but every volume is empty now; bring a volume with its data back"
                      .formatted(record.replicaSetId())
                  + howToStartAfresh(wanted, record)));
    }
    if (snapshot.ownMongod() instanceof Mongod.Uninitiated own && !own.empty()) {
      return new Decision.Refuse(
          Reason.of(
              RULE,
              "Not joining the set: it is unknown whether this pod's mongod is empty",
              "an initial sync would delete its data; " + EmptyVolumeCheck.UNSEEN_REMEDY));
    }
    return new Decision.Wait(
        Reason.of(
            RULE,
            "Waiting to be added by the primary's sidecar",
            "the set is initiated, and this pod's mongod is empty"
                + obstacle.filter(it -> asksForAll).map(it -> "; " + it).orElse("")));
  }

  /** Whether a person requested a new set in place of the one in the state ConfigMap. */
  public static boolean isGivenUp(StatefulSetView.Known wanted, PersistedState record) {
    return wanted.annotations().startAfresh().filter(record.identity()::equals).isPresent();
  }

  /**
   * The command that orders a new set. The request names what it gives up, so it applies to no
   * later set if the annotation stays.
   */
  private static String howToStartAfresh(StatefulSetView.Known wanted, PersistedState record) {
    return "; if you don't need the old data, request a new set: "
        + KubectlCommands.annotate(wanted, Annotations.START_AFRESH, record.identity());
  }

  private static Decision waitsForPod(String pod, Policy policy, String why) {
    return new Decision.Wait(
        Reason.of(RULE, "Waiting for %s to initiate %s".formatted(pod, policy.setName()), why));
  }

  private static Decision waits(Policy policy, String why) {
    return new Decision.Wait(Reason.of(RULE, "Waiting to initiate " + policy.setName(), why));
  }
}
