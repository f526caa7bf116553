package io.setkeeper.status.migration;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.join.SourceMembers;
import io.setkeeper.core.join.SourcePrimary;
import io.setkeeper.core.join.StandbyPromotion;
import io.setkeeper.core.loop.DryRun;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.status.problem.DisplayedState;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The sidecars' next decision, for a reader that may have no route to the source of a migration.
 * The heartbeats that the pods' mongods receive stand in for the answer of the source's primary.
 * What they can't show, such as a rejected key or a blocked route, comes from the decision that the
 * sidecar has written on its pod. Pure.
 */
public final class SourceDryRun {
  private static final String RULE = "join-source";

  /** The rule of a sidecar that leaves the changes to another one. */
  private static final String FOLLOWS = "primary-acts";

  private SourceDryRun() {}

  /** The same as {@link DryRun#ofSet}, also under a primary of the source. */
  public static DryRun ofSet(Snapshot observed, List<PodInfo> pods, Policy policy, Instant now) {
    DryRun plain = doubtingPrimary(DryRun.ofSet(observed, policy, now));
    if (observed.join().isEmpty()
        || observed.statefulSet().paused()
        || (plain.snapshot().ownMongod() instanceof Mongod.InSet own && own.writable())) {
      return plain;
    }
    return observed.pods().stream()
        .flatMap(pod -> withSourcePrimary(observed.seenFrom(pod.name())).stream())
        .max(
            Comparator.comparingLong(
                it -> SourcePrimary.of(it).orElseThrow().answer().config().version().version()))
        .map(it -> underSourcePrimary(it, pods, policy, now))
        .orElseGet(() -> withoutPrimary(plain, pods));
  }

  /** A secondary names a lost primary for some seconds more. The reader has asked that one, too. */
  private static DryRun doubtingPrimary(DryRun run) {
    Snapshot snapshot = run.snapshot();
    if (!follows(run.decision())
        || !(snapshot.ownMongod() instanceof Mongod.InSet own)
        || own.primary().isEmpty()) {
      return run;
    }
    String name = MemberNames.of(snapshot, own.primary().get());
    MemberState state = DisplayedState.of(snapshot, own.primary().get());
    if (state == MemberState.PRIMARY) {
      return run;
    }
    Reason reason =
        state == MemberState.UNKNOWN
            ? Reason.of(
                FOLLOWS,
                "Waiting for a primary to answer",
                "%s does not answer, and %s still takes it for the primary"
                    .formatted(name, snapshot.self()))
            : Reason.of(
                FOLLOWS,
                "Waiting for MongoDB to elect a primary",
                "%s was primary, and is %s now".formatted(name, state));
    return with(run, new Decision.Wait(reason), List.of());
  }

  /** The pod whose sidecar takes the decision of a dry run with this snapshot. */
  public static String sidecar(Snapshot snapshot) {
    return SourcePrimary.of(snapshot)
        .flatMap(it -> it.manager(snapshot))
        .map(Pod::name)
        .orElse(snapshot.self());
  }

  private static Optional<Snapshot> withSourcePrimary(Snapshot snapshot) {
    return snapshot.ownMongod() instanceof Mongod.InSet own
        ? SourceMembers.primarySeenBy(snapshot, own)
            .map(it -> snapshot.withSources(Map.of(it.host(), presumedAnswer(it, own))))
            .filter(it -> SourcePrimary.of(it).isPresent())
        : Optional.empty();
  }

  private static Mongod presumedAnswer(Member primary, Mongod.InSet own) {
    return new Mongod.InSet(
        primary.id(),
        MemberState.PRIMARY,
        true,
        own.term(),
        own.config(),
        true,
        own.peers(),
        own.heartbeatInterval(),
        true);
  }

  private static DryRun underSourcePrimary(
      Snapshot snapshot, List<PodInfo> pods, Policy policy, Instant now) {
    String sidecar = sidecar(snapshot);
    DryRun computed = DryRun.of(snapshot.seenFrom(sidecar), policy, now);
    DryRun members = DryRun.of(snapshot, policy, now);
    return pods.stream()
        .filter(it -> it.name().equals(sidecar))
        .flatMap(it -> it.decision().stream())
        .filter(it -> !(it instanceof Decision.Converged) && !follows(it))
        .filter(it -> !it.reason().what().equals(computed.decision().reason().what()))
        .findFirst()
        .map(it -> with(members, it, List.of()))
        .orElseGet(() -> with(members, computed.decision(), computed.diff()));
  }

  /**
   * A sidecar that is content does not explain why this reader sees no primary, unless the pods
   * have left.
   */
  private static DryRun withoutPrimary(DryRun plain, List<PodInfo> pods) {
    boolean isLeaving = plain.snapshot().join().orElseThrow().phase() == Join.Phase.LEAVE;
    return pods.stream()
        .filter(_ ->
            plain.decision() instanceof Decision.Wait wait
                && List.of(RULE, StandbyPromotion.AWAITED).contains(wait.reason().rule()))
        .flatMap(it -> it.decision().stream())
        .filter(it -> !follows(it) && (isLeaving || !(it instanceof Decision.Converged)))
        .findFirst()
        // Without a primary in sight, the set is never shown as converged.
        .map(it -> it instanceof Decision.Converged ? new Decision.Wait(it.reason()) : it)
        .map(it -> with(plain, it, List.of()))
        .orElse(plain);
  }

  private static boolean follows(Decision decision) {
    return decision instanceof Decision.Wait && decision.reason().rule().equals(FOLLOWS);
  }

  private static DryRun with(DryRun run, Decision decision, List<String> diff) {
    return new DryRun(run.snapshot(), decision, diff, run.endState(), run.toTheEnd());
  }
}
