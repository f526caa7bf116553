package io.setkeeper.core.reconcile;

import io.setkeeper.core.backup.SeedAnswer;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.quorum.MemberPods;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberSpec;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The answer to an empty member that asks to be seeded from the backups.
 *
 * <p>A base backup has all indexes and recent data, so it suits no arbiter, delayed member or
 * member without indexes. A seeded member must start without a vote, so the sidecars must be able
 * to take it ({@link WipedVoters}) and to give it back ({@link Promotion}).
 *
 * <p>The answer may be based on a cached view: {@link io.setkeeper.core.backup.SeedSafety} makes
 * the final check, and relies only on the member's name. That is stable, because a member is
 * renamed only while its mongod runs.
 */
public final class SeedAdmission {
  private SeedAdmission() {}

  /** The pods whose requests count. A request may outlive the container that made it. */
  public static List<Pod> mayAsk(Snapshot snapshot) {
    if (!(snapshot.ownMongod() instanceof Mongod.InSet own)
        || !own.state().readable()
        || (!own.writable() && snapshot.join().isEmpty())
        || snapshot.selfPod().filter(Pod::isStalled).isPresent()) {
      return List.of();
    }
    return snapshot.pods().stream()
        .filter(pod -> pod.seed().running() && !pod.name().equals(snapshot.self()))
        .toList();
  }

  /** The pods that have a request in this sidecar's mongod. */
  public static List<Pod> asking(Snapshot snapshot) {
    return snapshot.pods().stream().filter(pod -> pod.seed().requested()).toList();
  }

  /** Adds the requests to a snapshot. Nothing is read unless a pod may have made one. */
  public static Snapshot withRequests(Snapshot snapshot, Predicate<Pod> hasAsked) {
    List<Pod> asking = mayAsk(snapshot).stream().filter(hasAsked).toList();
    if (asking.isEmpty()) {
      return snapshot;
    }
    return snapshot.withPods(
        snapshot.pods().stream()
            .map(pod -> asking.contains(pod) ? pod.withSeed(Pod.Seed.REQUESTED) : pod)
            .toList());
  }

  /**
   * The answer; empty while the snapshot lacks something that it depends on.
   *
   * @param withoutIndexes the {@code _id}s of the members with {@code buildIndexes: false}
   */
  public static Optional<SeedAnswer> answer(
      Snapshot snapshot, Policy policy, Pod pod, Set<Integer> withoutIndexes) {
    if (!(snapshot.statefulSet() instanceof StatefulSetView.Known wanted)
        || !(snapshot.ownMongod() instanceof Mongod.InSet own)
        || !(snapshot.record() instanceof PersistedState.Initiated record)) {
      return Optional.empty();
    }
    if (wanted.paused()) {
      return refuse("the set is paused");
    }
    if (!record.isOf(own.config())) {
      return refuse("the state ConfigMap names another replica set");
    }
    AnnotationSpec annotations = wanted.annotations();
    if (record.lastOrder().filter(it -> it.replaces(own.config())).isPresent()
        || annotations
            .recoverFrom()
            .filter(it -> it.version().equals(own.config().version()))
            .isPresent()) {
      return refuse("a forced recovery is in progress");
    }
    if (!wanted.definesMembers() || !wanted.wants(pod.ordinal()) || pod.terminating()) {
      return refuse("the StatefulSet does not want this pod as a member");
    }
    for (String key :
        List.of(
            Annotations.INITIAL_SYNC,
            Annotations.MEMBER_NAMES,
            Annotations.MEMBER + pod.ordinal())) {
      if (!annotations.isUnderstood(key)) {
        return refuse("the annotation %s is invalid".formatted(key));
      }
    }
    if (annotations.asksForInitialSync(pod.ordinal())) {
      return refuse("the annotation %s asks for it".formatted(Annotations.INITIAL_SYNC));
    }
    return byMember(new PrimaryView(snapshot, wanted, own, policy), pod, withoutIndexes);
  }

  private static Optional<SeedAnswer> byMember(
      PrimaryView view, Pod pod, Set<Integer> withoutIndexes) {
    MemberSpec spec = view.wanted().annotations().member(pod.ordinal());
    Member member =
        view.memberOf(pod)
            .or(() -> view.otherMembers().stream().filter(it -> pod.isAt(it.host())).findFirst())
            .orElseGet(() -> Member.newcomer(view.config().highestId() + 1, pod.host()));
    if (spec.arbiter() || member.arbiterOnly()) {
      return refuse("it is an arbiter");
    }
    if (spec.delaySecs().orElse(0) > 0 || member.delaySecs() > 0) {
      return refuse("it is a delayed member");
    }
    if (withoutIndexes.contains(member.id())) {
      return refuse("it builds no indexes");
    }
    if (!VoteAssignment.isManaged(view, member)) {
      return refuse("it was configured manually, so the sidecars do not manage its vote");
    }
    // With OrderedReady, Kubernetes creates no later pod until this one is ready.
    for (Member voter : view.config().voters()) {
      if (view.isWanted(voter)
          && view.ordinal(voter).orElseThrow() > pod.ordinal()
          && MemberPods.isGone(view.snapshot(), voter)) {
        return refuse(
            "the pod of %s is missing, and may wait for this one".formatted(view.name(voter)));
      }
    }
    return Optional.of(new SeedAnswer.Granted(member.host()));
  }

  private static Optional<SeedAnswer> refuse(String why) {
    return Optional.of(new SeedAnswer.Refused(why));
  }
}
