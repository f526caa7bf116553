package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.KubectlCommands;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.quorum.MemberPods;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.RecoveryRequest;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The decisions of a sidecar whose member is not primary. It changes nothing. It names the primary,
 * or what the set waits for. If there can be no primary, it prints what a person can order.
 */
final class SecondaryReconciler {
  static final String RULE = "primary-acts";

  private SecondaryReconciler() {}

  static Decision follow(Snapshot snapshot, StatefulSetView.Known wanted, Mongod.InSet own) {
    if (own.primary().isPresent()) {
      return waits(
          MemberNames.of(snapshot, own.primary().get()) + " is primary",
          "a majority elected it, and only its sidecar changes the set");
    }
    if (hadPrimary(snapshot, own.config())
        && everyWantedPodExists(snapshot, wanted)
        && noMemberHasData(snapshot, own.config(), in -> true)
        && snapshot.pods().stream().noneMatch(pod -> hasWritten(snapshot, pod))) {
      return new Decision.Refuse(
          Reason.of(
              RULE,
              "Changing nothing: no pod has any of the set's data",
              "all members are empty, and none can sync from another; bring a volume with the"
                  + " data back or, if you don't need the data, empty every volume of the set,"
                  + " those of arbiters too: then you can request a new set"));
    }
    List<Member> voters = own.config().voters();
    List<Member> silent =
        own.config().members().stream()
            .filter(m -> own.peer(m.id()).filter(PeerView::healthy).isEmpty())
            .toList();
    List<Member> unavailable = silent.stream().filter(Member::voting).toList();
    int majority = own.config().majority();
    if (voters.size() - unavailable.size() >= majority || !own.state().readable()) {
      return waits(
          "Waiting for MongoDB to elect a primary",
          "no member is known to be primary; this one is " + own.state());
    }
    List<String> running = MemberPods.possiblyWorking(snapshot, own.config(), silent);
    if (!running.isEmpty()) {
      return waits(
          "Waiting for a majority",
          "%s reaches %d of %d voters, and it takes %d to elect a primary; Kubernetes reports %s as running, so the rest of the replica set may be working; check TLS, the key file, the network and the nodes; if a node is dead, see docs/operate/troubleshooting.md#a-node-is-dead"
              .formatted(
                  snapshot.self(),
                  voters.size() - unavailable.size(),
                  voters.size(),
                  majority,
                  String.join(", ", running)));
    }
    return waits(
        "Waiting for a majority",
        ("%d of %d voters can be reached, and it takes %d to elect a primary; if the others"
                + " are permanently lost, continue with the most up-to-date member that is left,"
                + " using the command that its sidecar prints; for this member it is: %s")
            .formatted(
                voters.size() - unavailable.size(),
                voters.size(),
                majority,
                recoveryCommand(snapshot, wanted, own.config(), silent)));
  }

  /**
   * The decision for a mongod whose config does not contain it. It waits to be added. If no pod is
   * a member any more, only a person can help. Members with a config that the set has replaced
   * don't count, because {@link Fencing} keeps them out of elections: they add nobody.
   */
  static Decision removed(Snapshot snapshot, StatefulSetView.Known wanted, Mongod.Removed own) {
    Optional<HostPort> itself =
        own.config().stream()
            .flatMap(config -> config.members().stream())
            .map(Member::host)
            .filter(host -> isOwnHost(snapshot, wanted, host))
            .findFirst();
    if (itself.isPresent()) {
      return waits(
          "Waiting for this pod's mongod to find itself in its config",
          ("its config has %s, but it did not recognize this address as its own; the name may not"
                  + " have resolved when it started; if this persists, delete the pod")
              .formatted(itself.get()));
    }
    if (own.config().isPresent()
        && everyWantedPodExists(snapshot, wanted)
        && noMemberHasData(
            snapshot,
            own.config().get(),
            in -> in.writable() || !isOutdated(snapshot, in.config()))) {
      ReplicaSetConfig config = own.config().get();
      List<Member> gone =
          config.members().stream()
              .filter(m -> MemberPods.answer(snapshot, config, m).isEmpty())
              .toList();
      return new Decision.Refuse(
          Reason.of(
              RULE,
              "Changing nothing: no pod that has the set's data is still a member",
              ("%s, continue with the pod that has the most data, using the command that its"
                      + " sidecar prints; for this pod, which has everything up to %s, it is: %s")
                  .formatted(
                      condition(gone),
                      own.written().words(),
                      recoveryCommand(snapshot, wanted, config, gone))));
    }
    return waits(
        "Waiting to be added by the primary's sidecar",
        "this pod's mongod has a config that does not contain it");
  }

  /** What must be true before a recovery from a pod that is no member any more. */
  private static String condition(List<Member> gone) {
    return gone.isEmpty()
        ? "the members that answer have an older config, and elect no primary; if no other machine has the set's newest config"
        : ("the config names %s, and no pod answers as one of them; if no other machine does"
                + " either, and all of these members are permanently lost")
            .formatted(
                gone.stream().map(m -> m.host().toString()).collect(Collectors.joining(", ")));
  }

  /** Whether the set has had a newer config, according to its state ConfigMap. */
  private static boolean isOutdated(Snapshot snapshot, ReplicaSetConfig config) {
    return snapshot.record() instanceof PersistedState.Initiated record
        && record.hasReplaced(config);
  }

  /**
   * Whether the set ever had a primary. Without one there never was any data: the set was just
   * initiated. The first primary writes its term into the config, and its sidecar records the set.
   * (The term of an election shows nothing, because it grows when a member runs for election. A
   * forced config has the term -1.)
   */
  private static boolean hadPrimary(Snapshot snapshot, ReplicaSetConfig config) {
    return config.version().term() != 0 || snapshot.record() instanceof PersistedState.Initiated;
  }

  private static boolean hasWritten(Snapshot snapshot, Pod pod) {
    return snapshot.mongod(pod.name()) instanceof Mongod.Removed removed
        && !removed.written().isNone();
  }

  private static boolean isOwnHost(Snapshot snapshot, StatefulSetView.Known wanted, HostPort host) {
    return snapshot
        .selfPod()
        .filter(pod ->
            pod.host().equals(host)
                || MemberNames.ordinal(snapshot, wanted, host)
                    .equals(OptionalInt.of(pod.ordinal())))
        .isPresent();
  }

  /**
   * Whether every wanted pod exists. A pod that is missing for a moment may have the set's data, so
   * no member is given up because of it.
   */
  private static boolean everyWantedPodExists(Snapshot snapshot, StatefulSetView.Known wanted) {
    boolean selfStays =
        snapshot.selfPod().filter(p -> wanted.wants(p.ordinal()) && !p.terminating()).isPresent();
    return selfStays && wanted.ordinals().allMatch(ordinal -> snapshot.pod(ordinal).isPresent());
  }

  /**
   * Whether every pod's mongod has answered, and none of them is a member that counts and has data
   * or knows a primary.
   */
  private static boolean noMemberHasData(
      Snapshot snapshot, ReplicaSetConfig config, Predicate<Mongod.InSet> counts) {
    return snapshot.pods().stream()
        .allMatch(pod ->
            !(snapshot.mongod(pod.name()) instanceof Mongod.Unknown)
                && snapshot
                    .inSet(config, pod)
                    .filter(counts)
                    .filter(in -> !in.applied().isNone() || in.primary().isPresent())
                    .isEmpty());
  }

  private static String recoveryCommand(
      Snapshot snapshot,
      StatefulSetView.Known wanted,
      ReplicaSetConfig config,
      List<Member> givenUp) {
    return KubectlCommands.annotate(
        wanted,
        Annotations.RECOVER_FROM,
        "%s@%d/%d without %s"
            .formatted(
                snapshot.self(),
                config.version().term(),
                config.version().version(),
                givenUp.isEmpty()
                    ? RecoveryRequest.NOBODY
                    : givenUp.stream()
                        .map(m -> MemberNames.of(snapshot, m))
                        .collect(Collectors.joining(","))));
  }

  private static Decision waits(String what, String why) {
    return new Decision.Wait(Reason.of(RULE, what, why));
  }
}
