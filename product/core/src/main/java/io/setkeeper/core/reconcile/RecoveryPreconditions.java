package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.KubectlCommands;
import io.setkeeper.core.join.Sites;
import io.setkeeper.core.join.StandbyPromotion;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.quorum.MemberPods;
import io.setkeeper.core.quorum.Quorum;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.RecoveryRequest;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.List;
import java.util.Optional;

/** The checks that a recovery order must pass. */
record RecoveryPreconditions(
    Snapshot snapshot,
    StatefulSetView.Known wanted,
    RecoveryRequest order,
    Recovery.Survivor survivor,
    List<Member> givenUp) {

  /** Why the request is not carried out; empty if nothing speaks against it. */
  Optional<String> objection() {
    return wrongSet()
        .or(this::survivorEnds)
        .or(this::wrongNames)
        .or(this::newestConfigMayBeLeft)
        .or(this::anotherIsPrimary)
        .or(this::otherSiteAnswers)
        .or(this::majorityAnswers)
        .or(this::givenUpRuns)
        .or(this::standbyHasMoreData)
        .or(this::otherIsSilent)
        .or(this::otherHasMoreData);
  }

  private Optional<String> wrongSet() {
    String id = survivor.config().replicaSetId().orElse("");
    return snapshot.record() instanceof PersistedState.Initiated record
            && !record.replicaSetId().equals(id)
        ? Optional.of(
            "the state ConfigMap names set %s, but the survivor's config %s"
                .formatted(record.replicaSetId(), id))
        : Optional.empty();
  }

  private Optional<String> survivorEnds() {
    boolean stays = wanted.wants(survivor.pod().ordinal()) && !survivor.pod().terminating();
    return stays
        ? Optional.empty()
        : Optional.of(
            ("the survivor itself is about to stop: its pod is terminating or was scaled down;"
                    + " scale up first (or remove %s), so that it stays")
                .formatted(Annotations.SIZE));
  }

  private Optional<String> wrongNames() {
    if (survivor.self().filter(givenUp::contains).isPresent()) {
      return Optional.of("the request gives up the survivor itself");
    }
    return givenUp.isEmpty() && !order.givesUpNobody()
        ? Optional.of(
            "the request names no member to give up: write pod names, or host:port as in the"
                + " config")
        : Optional.empty();
  }

  /**
   * A request that gives up nobody says that no other pod has the set's newest config. So every
   * other wanted pod has to answer, and none may have it. Otherwise its member would later lose its
   * writes to the forced config.
   */
  private Optional<String> newestConfigMayBeLeft() {
    if (!order.givesUpNobody()) {
      return Optional.empty();
    }
    return wanted
        .ordinals()
        .filter(ordinal -> ordinal != survivor.pod().ordinal())
        .filter(ordinal -> snapshot.pod(ordinal).filter(it -> !mayHaveNewestConfig(it)).isEmpty())
        .mapToObj(ordinal -> wanted.name() + "-" + ordinal)
        .findFirst()
        .map(name ->
            ("%s does not answer, or has the set's newest config: a request that names no"
                    + " lost member is valid only if no pod has that config")
                .formatted(name));
  }

  private boolean mayHaveNewestConfig(Pod pod) {
    return switch (snapshot.mongod(pod.name())) {
      case Mongod.InSet in -> !Fencing.isReplaced(snapshot, in.config());
      case Mongod.Removed removed ->
          removed.config().filter(it -> !Fencing.isReplaced(snapshot, it)).isPresent();
      case Mongod.Uninitiated uninitiated -> !uninitiated.empty();
      case Mongod.Unknown unknown ->
          survivor.config().member(pod.host()).filter(this::isRunningArbiter).isEmpty();
    };
  }

  private Optional<String> anotherIsPrimary() {
    Optional<String> seen =
        snapshot.ownMongod() instanceof Mongod.InSet in
            ? in.primary().map(m -> MemberNames.of(snapshot, m))
            : Optional.empty();
    return seen.or(() ->
            snapshot.pods().stream()
                .map(Pod::name)
                .filter(name -> snapshot.mongod(name) instanceof Mongod.InSet in && in.writable())
                .findFirst())
        .map(name -> name + " is primary: the set has a majority");
  }

  /**
   * Whether a majority answers. Members that {@link Fencing} keeps out of elections elect no
   * primary, however many they are.
   */
  private Optional<String> majorityAnswers() {
    // During a switch, only the other site may have electable members.
    if (Fencing.isReplaced(snapshot, survivor.config())
        || Sites.of(snapshot, survivor.config())
            .filter(it -> it.own().stream().allMatch(member -> member.priority() == 0))
            .isPresent()) {
      return Optional.empty();
    }
    List<Member> voters = survivor.config().voters();
    long answering =
        voters.stream()
            .filter(v ->
                isSelf(v)
                    || isRunningArbiter(v)
                    || answer(v)
                        .filter(in -> in.state().votes())
                        .filter(in -> !Fencing.isReplaced(snapshot, in.config()))
                        .isPresent())
            .count();
    return answering >= survivor.config().majority()
        ? Optional.of(
            "%d of %d voters answer, which is a majority: MongoDB elects a primary by itself"
                .formatted(answering, voters.size()))
        : Optional.empty();
  }

  private Optional<String> otherSiteAnswers() {
    return Sites.of(snapshot, survivor.config())
        .filter(it -> !it.isIndependent())
        .flatMap(it -> StandbyPromotion.answering(snapshot, survivor.config(), it))
        .map(it -> it.host() + " of the other site answers: repair that site, or stop it first");
  }

  private Optional<String> standbyHasMoreData() {
    return survivor.config().members().stream()
        .filter(m -> inStandby(m).filter(it -> it.compareTo(survivor.applied()) > 0).isPresent())
        .findFirst()
        .map(it ->
            it.host()
                + " of the standby has more data than the survivor: wait until the survivor has caught up, or stop this site and promote the standby");
  }

  /** The position of a member that is in this site's standby, and answers heartbeats. */
  private Optional<OpTime> inStandby(Member member) {
    return Sites.of(snapshot, survivor.config())
                .filter(it -> it.isIndependent() && it.other().contains(member))
                .isPresent()
            && snapshot.ownMongod() instanceof Mongod.InSet own
        ? own.peer(member.id()).filter(PeerView::healthy).map(PeerView::applied)
        : Optional.empty();
  }

  /**
   * Whether the member has no vote and a known position, although it can't resolve its own name.
   */
  private boolean isUnresolvedStandbyPod(Member member) {
    return SiteRole.STANDBY.includes(member)
        && member.votes() == 0
        && snapshot
            .pod(member.host())
            .filter(it -> !written(snapshot.mongod(it.name())).isNone())
            .isPresent();
  }

  private Optional<String> givenUpRuns() {
    for (Member member : givenUp) {
      // A mongod that answers that it is empty has no writes to come back with.
      Optional<Pod> pod =
          MemberPods.of(snapshot, survivor.config(), member).filter(it -> !isEmpty(it));
      if (pod.filter(Pod::running).isPresent()
          || pod.filter(p -> snapshot.mongod(p.name()) instanceof Mongod.InSet).isPresent()) {
        return Optional.of(
            "%s is given up but still runs, as far as Kubernetes knows, and may come back with"
                    .formatted(pod.get().name())
                + " writes; wait for it, or stop it first (if its node is permanently off: %s)"
                    .formatted(KubectlCommands.forget(wanted, pod.get().name())));
      }
    }
    return Optional.empty();
  }

  private boolean isEmpty(Pod pod) {
    return snapshot.mongod(pod.name()) instanceof Mongod.Uninitiated it && it.empty();
  }

  private Optional<String> otherIsSilent() {
    return survivor.config().members().stream()
        .filter(m -> !isSelf(m) && !givenUp.contains(m))
        .filter(m -> answer(m).isEmpty() && !isRunningArbiter(m))
        .filter(m -> inStandby(m).isEmpty() && !isUnresolvedStandbyPod(m))
        .findFirst()
        .map(m -> MemberNames.of(snapshot, m))
        .or(this::podIsSilent)
        .map(name ->
            "%s does not answer and is not given up: it may have more data, or be needed for a majority"
                .formatted(name));
  }

  /**
   * A pod that does not answer, for a survivor that is not in its own config. Such a survivor can't
   * know which member the pod is.
   */
  private Optional<String> podIsSilent() {
    return snapshot.pods().stream()
        .map(Pod::name)
        .filter(name -> survivor.self().isEmpty() && !order.givenUp().contains(name))
        .filter(name -> snapshot.mongod(name) instanceof Mongod.Unknown)
        .findFirst();
  }

  private Optional<String> otherHasMoreData() {
    for (Pod pod : snapshot.pods()) {
      if (!pod.name().equals(snapshot.self())
          && written(snapshot.mongod(pod.name())).compareTo(survivor.applied()) > 0) {
        return Optional.of(
            "%s has more data than the survivor: request the recovery from %s"
                .formatted(pod.name(), pod.name()));
      }
    }
    return Optional.empty();
  }

  private OpTime written(Mongod mongod) {
    return switch (mongod) {
      case Mongod.InSet in when isOfTheSet(in.config().replicaSetId()) -> in.applied();
      case Mongod.Removed removed when isOfTheSet(removed.replicaSetId()) -> removed.written();
      case Mongod.InSet in -> OpTime.NONE;
      case Mongod.Removed removed -> OpTime.NONE;
      case Mongod.Uninitiated uninitiated -> OpTime.NONE;
      case Mongod.Unknown unknown -> OpTime.NONE;
    };
  }

  private boolean isOfTheSet(Optional<String> replicaSetId) {
    return replicaSetId.equals(survivor.config().replicaSetId());
  }

  private boolean isSelf(Member member) {
    return survivor.self().filter(self -> self.id() == member.id()).isPresent();
  }

  private boolean isRunningArbiter(Member member) {
    return snapshot.ownMongod() instanceof Mongod.InSet own && Quorum.isRunningArbiter(member, own);
  }

  private Optional<Mongod.InSet> answer(Member member) {
    return MemberPods.answer(snapshot, survivor.config(), member);
  }
}
