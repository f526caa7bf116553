package io.setkeeper.core.plan.migration;

import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The checks that the new members have the data, and that the network works in both directions.
 *
 * <p>Each member sends heartbeats to every other one over a connection that it opens itself. So the
 * status of a new member shows both directions: whether its heartbeats are answered, and when it
 * last received one. Being a SECONDARY shows neither, because it may replicate from any member.
 */
public record MemberChecks(Snapshot snapshot, StatefulSetView.Known set) {
  /** The first fault of a new member, or of its connection to any member. */
  public Optional<StepReason> withSource() {
    return fault(_ -> true);
  }

  /** The same, but source members may be down. */
  Optional<StepReason> withoutSource() {
    return fault(this::isNew);
  }

  private boolean isNew(Member member) {
    return MemberNames.ordinal(snapshot, set, member.host()).isPresent();
  }

  private Optional<StepReason> fault(Predicate<Member> peers) {
    return set.dataOrdinals()
        .mapToObj(ordinal -> faultOf(ordinal, peers))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private Optional<StepReason> faultOf(int ordinal, Predicate<Member> peers) {
    String name = set.name() + "-" + ordinal;
    Optional<Pod> pod = snapshot.pod(ordinal);
    if (pod.isEmpty() || pod.get().terminating()) {
      return Optional.of(
          MigrationPlanReason.UNAVAILABLE.with(
              name, pod.isEmpty() ? "the pod does not exist" : "the pod is terminating"));
    }
    return switch (snapshot.mongod(name)) {
      case Mongod.Unknown unknown ->
          Optional.of(MigrationPlanReason.UNAVAILABLE.with(name, unknown.why()));
      case Mongod.Uninitiated _, Mongod.Removed _ ->
          Optional.of(MigrationPlanReason.NOT_A_MEMBER.with(name));
      case Mongod.InSet own ->
          own.config().members().stream()
              .filter(it -> it.id() != own.selfId() && peers.test(it))
              .filter(it -> !isNew(it) || snapshot.otherMember(own, it).isPresent())
              .flatMap(it -> connection(name, own, it).stream())
              .findFirst()
              .or(() -> replication(name, own));
    };
  }

  /** An arbiter sends its heartbeats only twice per election timeout. */
  private Optional<StepReason> connection(String pod, Mongod.InSet own, Member other) {
    Duration limit = own.config().failover().electionTimeout().plus(own.heartbeatInterval());
    Optional<PeerView> peer = own.peer(other.id());
    boolean reaches = peer.filter(PeerView::healthy).isPresent();
    boolean isReached = peer.filter(it -> it.unheard().compareTo(limit) <= 0).isPresent();
    String name = MemberNames.of(snapshot, other);
    if (!reaches) {
      return Optional.of(
          isReached || isNew(other)
              ? MigrationPlanReason.NO_ROUTE.with(pod, other.host())
              : MigrationPlanReason.SOURCE_DOWN.with(pod, name));
    }
    return own.self()
        .filter(_ -> !isReached)
        .map(self -> MigrationPlanReason.NO_ROUTE.with(name, self.host()));
  }

  private static Optional<StepReason> replication(String pod, Mongod.InSet own) {
    MemberState state = own.state();
    if (state == MemberState.ARBITER) {
      // It stays one when its annotation is removed, and never syncs.
      return Optional.empty();
    }
    if (!state.readable()) {
      return Optional.of(MigrationPlanReason.NOT_SYNCED.with(pod, state));
    }
    if (own.primary().isEmpty()) {
      return Optional.of(MigrationPlanReason.NO_PRIMARY.with(pod));
    }
    Duration limit = Policy.PROMOTION_LAG.plusSeconds(own.self().map(Member::delaySecs).orElse(0L));
    return own.secondsBehindPrimary().orElse(0) > limit.toSeconds()
        ? Optional.of(MigrationPlanReason.LAGS.with(pod, limit))
        : Optional.empty();
  }
}
