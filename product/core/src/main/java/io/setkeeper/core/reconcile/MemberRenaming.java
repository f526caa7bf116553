package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.Comparator;
import java.util.Optional;

/**
 * The rule that gives a member its pod's DNS name or routable name, whatever its host was before (a
 * pod's IP, another domain). The pod keeps this name when its IP changes:
 *
 * <pre>
 *   {0* 1 2} → {0* 1 2}, where 1 is now mongo-1.mongo:27017 instead of 10.0.0.4:27017
 * </pre>
 *
 * <p>Why this is safe:
 *
 * <ul>
 *   <li>The pod's own mongod says which member it is: it has this set's config, and finds itself in
 *       it under an {@code _id}. Nothing is guessed from addresses.
 *   <li>A rename keeps {@code _id}, vote and data, so it is not a voting change (recorded:
 *       rename_first_member; mongod accepts several at once too).
 *   <li>One member is renamed at a time, so a name that does not resolve costs one member at most.
 *       mongod itself refuses the config if it can't find itself or a majority under the new names.
 *   <li>The primary gets a routable name first. It must reach itself under that name, so a missing
 *       route, or a certificate without the name, costs no member.
 *   <li>Before a rename, everything is read from the API server itself. A cached pod IP may belong
 *       to another pod by now, and the answer would come from that pod.
 * </ul>
 */
final class MemberRenaming {
  private static final String RULE = "lasting-names";
  private static final String LOOPBACK = "127.0.0.1";

  private MemberRenaming() {}

  static Optional<Decision> decide(PrimaryView view) {
    return view.snapshot().pods().stream()
        .filter(pod -> !pod.terminating() && view.config().member(pod.host()).isEmpty())
        .sorted(
            Comparator.comparing(
                pod -> !(isRoutable(pod) && pod.name().equals(view.snapshot().self()))))
        .flatMap(pod ->
            memberOf(view, pod)
                .filter(member -> !isHorizon(member, pod.host()))
                .map(member -> rename(view, member, pod))
                .stream())
        .map(rename -> view.wanted().fresh() ? rename : readAgain())
        .findFirst();
  }

  /**
   * The refusal to change anything while it is unknown which members are pods. In a set that joins
   * a source, a pod with an unexpected name would count as a member of the source.
   */
  static Optional<Decision> refusal(Snapshot snapshot, StatefulSetView.Known wanted) {
    return wanted.annotations().faults().stream()
        .filter(it -> it.annotation().equals(Annotations.MEMBER_NAMES))
        .map(it -> it.annotation() + ": " + it.why())
        .findFirst()
        .or(() -> changedDuringJoin(snapshot, wanted))
        .map(why ->
            new Decision.Refuse(
                Reason.of(RULE, "Changing nothing: the members' names are unknown", why)));
  }

  private static Optional<String> changedDuringJoin(
      Snapshot snapshot, StatefulSetView.Known wanted) {
    if (snapshot.join().isEmpty()
        || !(snapshot.record() instanceof PersistedState.Initiated)
        || snapshot.selfPod().isEmpty()
        || !(snapshot.ownMongod() instanceof Mongod.InSet own)) {
      return Optional.empty();
    }
    return own.self()
        .filter(it -> MemberNames.ordinal(snapshot, wanted, it.host()).isEmpty())
        .map(it ->
            "%s has joined as %s; restore the annotation %s, and keep it until the migration is finished"
                .formatted(snapshot.self(), it.host(), Annotations.MEMBER_NAMES));
  }

  private static boolean isRoutable(Pod pod) {
    return !pod.host().equals(pod.clusterHost());
  }

  /** mongod refuses a host that the member also has in a horizon. */
  private static boolean isHorizon(Member member, HostPort host) {
    return member.horizons().values().stream().anyMatch(it -> it.host().equals(host.host()));
  }

  /** The config with the DNS names of all pods that are known to be members. */
  static ReplicaSetConfig allOf(PrimaryView view) {
    ReplicaSetConfig config = view.config();
    for (Pod pod : view.snapshot().pods()) {
      Optional<Member> member =
          view.config().member(pod.host()).isPresent() ? Optional.empty() : memberOf(view, pod);
      if (member.isPresent()) {
        config = config.change(member.get().id(), m -> m.withHost(pod.host()));
      }
    }
    return config;
  }

  private static Optional<Member> memberOf(PrimaryView view, Pod pod) {
    // A source that can't resolve the pod's DNS name has never sent it a config.
    if (isRoutable(pod)
        && view.snapshot().mongod(pod.name()) instanceof Mongod.Uninitiated other
        && other.empty()) {
      return view.config().member(pod.clusterHost()).filter(it -> it.votes() == 0);
    }
    if (!(view.snapshot().mongod(pod.name()) instanceof Mongod.InSet in)
        || !in.config().replicaSetId().equals(view.config().replicaSetId())) {
      return Optional.empty();
    }
    // Its config may be outdated, so the member must have the same host in both configs.
    return in.self()
        .flatMap(self -> view.config().member(self.id()).filter(m -> m.host().equals(self.host())));
  }

  private static Decision readAgain() {
    return new Decision.ReadAgain(
        Reason.of(
            RULE,
            "Reading everything again before a member is renamed",
            "a cached pod IP may belong to another pod by now"));
  }

  private static Decision rename(PrimaryView view, Member member, Pod pod) {
    // In a sandbox. mongod refuses a config in which only some members have a loopback address.
    boolean isTogether = member.host().hasAddress(LOOPBACK) != pod.host().hasAddress(LOOPBACK);
    ReplicaSetConfig next =
        isTogether ? allOf(view) : view.config().change(member.id(), m -> m.withHost(pod.host()));
    return new Decision.Act(
        new Action.Reconfig(view.config(), next),
        Reason.of(
                RULE,
                "Renaming member %d from %s to %s"
                    .formatted(member.id(), member.host(), pod.host()),
                isRoutable(pod)
                    ? "%s gives %s this name, which must lead to that pod and be in its certificate"
                        .formatted(Annotations.MEMBER_NAMES, pod.name())
                    : "%s reports that it is this member, and keeps its name when its IP changes"
                        .formatted(pod.name()))
            .with(view.quorum(), view.quorum()));
  }
}
