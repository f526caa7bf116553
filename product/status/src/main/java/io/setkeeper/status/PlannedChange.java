package io.setkeeper.status;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.loop.DryRun;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.reconcile.DesiredMembers;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.status.SetStatus.Issue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The test whether a set is not healthy only because it follows its StatefulSet, as it does while
 * it is scaled. Pure.
 *
 * @param primary the answer of the writable primary
 */
record PlannedChange(
    DryRun run,
    StatefulSetView.Known wanted,
    Mongod.InSet primary,
    List<PodInfo> pods,
    Instant now) {
  /** The time in which a new pod passes its readiness probes. */
  private static final Duration FIRST_PROBES = Duration.ofMinutes(1);

  /** Whether the set has a primary, and only members that join or leave have issues. */
  static boolean explains(List<Issue> issues, DryRun run, List<PodInfo> pods, Instant now) {
    return run.snapshot().statefulSet() instanceof StatefulSetView.Known wanted
        && wanted.definesMembers()
        && !wanted.paused()
        && run.snapshot().ownMongod() instanceof Mongod.InSet own
        && own.writable()
        && !(run.decision() instanceof Decision.Refuse)
        && new PlannedChange(run, wanted, own, pods, now).explains(issues);
  }

  private boolean explains(List<Issue> issues) {
    if (issues.isEmpty()) {
      return run.decision() instanceof Decision.Act
          || !primary.committed()
          || members().anyMatch(it -> isLeaving(it) || isJoining(it))
          || desired().anyMatch(it -> primary.config().member(it.host()).isEmpty());
    }
    return issues.stream()
        .allMatch(issue ->
            members()
                .filter(it -> name(it).equals(issue.member()))
                .anyMatch(it -> isLeaving(it) || isJoining(it) || awaitsFirstProbe(it, issue)));
  }

  private boolean isLeaving(Member member) {
    return MemberNames.presumedOrdinal(snapshot(), wanted, member.host()).stream()
        .anyMatch(wanted::scalesDown);
  }

  /** A member joins without a vote. One whose mongod is silent has failed instead. */
  private boolean isJoining(Member member) {
    if (member.voting() || pod(member).isEmpty()) {
      return false;
    }
    return switch (snapshot().mongod(name(member))) {
      case Mongod.Unknown _ -> false;
      case Mongod.Uninitiated _, Mongod.Removed _ -> true;
      case Mongod.InSet own ->
          isStarting(own.state())
              || primary.peer(member.id()).filter(it -> isStarting(it.state())).isPresent()
              || (own.state() == MemberState.SECONDARY
                  && desired().anyMatch(it -> it.id() == member.id() && it.voting()));
    };
  }

  private static boolean isStarting(MemberState state) {
    return state == MemberState.STARTUP
        || state == MemberState.STARTUP2
        || state == MemberState.UNKNOWN;
  }

  private boolean awaitsFirstProbe(Member member, Issue issue) {
    return issue.state().startsWith(Issue.NOT_READY)
        && pods.stream().anyMatch(it -> it.name().equals(issue.member()) && it.restarts() == 0)
        && pod(member)
            .flatMap(Pod::mongod)
            .filter(it -> it.since().plus(FIRST_PROBES).isAfter(now))
            .isPresent();
  }

  private Stream<Member> members() {
    return primary.config().members().stream();
  }

  private Stream<Member> desired() {
    return run.endState().stream()
        .flatMap(it -> it.members().stream())
        .map(DesiredMembers.Wanted::member);
  }

  private String name(Member member) {
    return pod(member).map(Pod::name).orElse(member.host().toString());
  }

  private Optional<Pod> pod(Member member) {
    return snapshot().pod(member.host());
  }

  private Snapshot snapshot() {
    return run.snapshot();
  }
}
