package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.KubectlCommands;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.quorum.MemberPods;
import io.setkeeper.core.stall.MemberCondition;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.StatefulSetView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The last rule: it changes nothing, and says what the set still waits for, or that it is whole. A
 * set is <em>whole</em> if it has the wanted members, one writable primary, all others SECONDARY, a
 * committed config, and no change to make.
 */
final class ConvergenceStatus {
  static final String RULE = "whole";
  private static final String SEEDING = "its volume is empty, and it is seeded from the backup";

  private ConvergenceStatus() {}

  static Optional<Decision> decide(PrimaryView view) {
    StatefulSetView.Known wanted = view.wanted();
    if (!wanted.definesMembers() && wanted.annotations().sizeIsKnown()) {
      return Optional.of(
          waits(
              "Keeping every member",
              "the StatefulSet is being deleted or scaled to 0, and that removes no member"));
    }
    if (!wanted.annotations().faults().isEmpty()) {
      return Optional.of(faulty(wanted.annotations()));
    }
    Optional<Decision> kept =
        view.config().members().stream()
            .filter(m -> view.isWanted(m) && wanted.annotations().removals().contains(m.host()))
            .findFirst()
            .map(m -> refusesRemoval(view, m));
    if (kept.isPresent()) {
      return kept;
    }
    Optional<Decision> surplus =
        view.config().members().stream()
            .filter(view::isScaledDown)
            .findFirst()
            .map(m -> ElectableSecondaries.waits(RULE, "Waiting to remove " + view.name(m)));
    if (surplus.isPresent()) {
      return surplus;
    }
    int end = wanted.firstOrdinal() + wanted.size();
    for (int ordinal = wanted.firstOrdinal(); ordinal < end; ordinal++) {
      Optional<Decision> missing = missing(view, ordinal);
      if (missing.isPresent()
          && !(view.sourceVotes() && wanted.annotations().member(ordinal).arbiter())) {
        return missing;
      }
    }
    return view.config().members().stream()
        .filter(m -> !isHealthy(view, m) && !view.isOfOtherSite(m))
        .findFirst()
        .map(m -> waitsFor(view.name(m), describe(view, m)))
        .or(() -> pendingVote(view));
  }

  static String describe(PrimaryView view, Member member) {
    MemberState state = view.state(member);
    String seen = "the primary sees it as " + state;
    Optional<MemberCondition> stall =
        MemberPods.of(view.snapshot(), view.config(), member)
            .filter(Pod::isStalled)
            .flatMap(Pod::condition);
    if (stall.isPresent()) {
      return stall.get().kind().cause();
    }
    if (view.asksForSeed(member)) {
      return SEEDING;
    }
    if (view.ordinal(member).isEmpty()) {
      return "%s; it is not a pod of this StatefulSet; if it is permanently lost, remove it: %s"
          .formatted(
              seen,
              KubectlCommands.annotate(
                  view.wanted(), Annotations.REMOVE_MEMBERS, member.host().toString()));
    }
    if (state == MemberState.DOWN && view.sourceMembers().stream().anyMatch(view::isSelf)) {
      return "%s; if its mongod runs, check that the primary can resolve and reach %s, and that the key file and TLS match"
          .formatted(seen, member.host());
    }
    return switch (state) {
      case RECOVERING ->
          seen
              + "; this is normal after a start, but if it lasts, setkeeper status shows whether it is too stale to catch up";
      case DOWN ->
          seen
              + "; it stays a member, and catches up when its mongod runs again"
              + LastErrorDefaults.afterUpgrade(view);
      default -> seen;
    };
  }

  /** Waits for a member that should vote, and that the primary sees as healthy. */
  private static Optional<Decision> pendingVote(PrimaryView view) {
    return VoteAssignment.holders(view, VoteAssignment.managed(view)).stream()
        .filter(m -> !m.voting() && !view.sourceVotes())
        .findFirst()
        .map(m -> waits("Waiting to give %s its vote".formatted(view.name(m)), whyNoVote(view, m)));
  }

  private static String whyNoVote(PrimaryView view, Member member) {
    if (view.isBeingReplaced(member)) {
      return "its pod is being replaced";
    }
    return view.isCaughtUp(member) && !Promotion.hasAnswered(view, member)
        ? "the mongod in its pod has not confirmed that it has the data"
        : "it is %d s behind the primary, and the limit is %d s"
            .formatted(view.secondsBehind(member), view.allowedLag(member));
  }

  static Decision whole(PrimaryView view) {
    int members = view.config().without(view::isOfOtherSite).members().size();
    List<Member> kept = view.otherMembers().stream().filter(m -> !view.isOfOtherSite(m)).toList();
    String healthy =
        members == 1
            ? "the only member is healthy: " + view.quorum()
            : "all %d members are healthy: %s".formatted(members, view.quorum());
    String others =
        kept.isEmpty()
            ? ""
            : "; members that are not pods of this StatefulSet are kept: "
                + kept.stream().map(m -> m.host().toString()).collect(Collectors.joining(", "));
    String two =
        view.config().voters().size() == 2
            ? "; with two voters, the loss of either one stops all writes, but three voters"
                + " tolerate it"
            : "";
    return new Decision.Converged(Reason.of(RULE, "Nothing to do", healthy + others + two));
  }

  /**
   * Reports annotations that can't be understood. Their meaning is not guessed. All changes that
   * are due are made before this is reported.
   */
  static Decision faulty(AnnotationSpec annotations) {
    return new Decision.Refuse(
        Reason.of(
            "annotations",
            "Ignoring invalid annotations",
            annotations.faults().stream()
                .map(fault -> fault.annotation() + ": " + fault.why())
                .collect(Collectors.joining("; "))));
  }

  /**
   * Refuses to remove a wanted pod. Membership follows the StatefulSet, so the member would be
   * added again.
   */
  private static Decision refusesRemoval(PrimaryView view, Member member) {
    return new Decision.Refuse(
        Reason.of(
            "annotations",
            "Not removing %s, although %s names it"
                .formatted(view.name(member), Annotations.REMOVE_MEMBERS),
            ("this pod belongs to the StatefulSet, and the annotation only removes members that"
                    + " are not pods; take it out of the annotation; to have fewer members, scale the"
                    + " StatefulSet (%s) or set %s, which removes the highest ordinal first")
                .formatted(KubectlCommands.scale(view.wanted()), Annotations.SIZE)));
  }

  private static Optional<Decision> missing(PrimaryView view, int ordinal) {
    String name = view.wanted().name() + "-" + ordinal;
    Optional<Pod> pod = view.snapshot().pod(ordinal);
    if (pod.isEmpty()) {
      boolean never = ordinal >= view.wanted().firstOrdinal() + view.wanted().replicas();
      return Optional.of(
          waitsFor(
              name,
              never
                  ? "its pod does not exist: %s asks for %d members, but spec.replicas is %d"
                      .formatted(Annotations.SIZE, view.wanted().size(), view.wanted().replicas())
                  : "its pod does not exist yet"));
    }
    Optional<Member> member = view.memberOf(pod.get());
    if (member.isPresent()) {
      return view.wanted().annotations().member(ordinal).arbiter() && !member.get().arbiterOnly()
          ? Optional.of(noArbiter(name))
          : Optional.empty();
    }
    String why =
        switch (view.snapshot().mongod(name)) {
          case Mongod.Unknown _ when pod.get().seed().requested() -> SEEDING;
          case Mongod.Unknown(String cause, boolean refused, _) ->
              "its mongod does not answer yet: " + cause;
          case Mongod.Uninitiated(var contents, var setName)
              when contents == Mongod.Contents.UNSEEN ->
              "its mongod may have data: " + EmptyVolumeCheck.UNSEEN_REMEDY;
          case Mongod.Uninitiated _ when MemberAddition.awaitsFirstCopy(view) -> firstCopy(view);
          default -> "its pod is terminating, or its mongod is not ready to join yet";
        };
    return Optional.of(waitsFor(name, why));
  }

  private static String firstCopy(PrimaryView view) {
    Member first = view.podMembers().getFirst();
    return "it joins when another member of this site has the data; as for %s, %s"
        .formatted(view.name(first), describe(view, first));
  }

  private static Decision noArbiter(String name) {
    return new Decision.Refuse(
        Reason.of(
            "annotations",
            "Not making %s an arbiter, although its annotation says so".formatted(name),
            "it has data, and arbiterOnly can't change on a member; scale it down first and empty"
                + " its volume, and it comes back as an arbiter"));
  }

  private static boolean isHealthy(PrimaryView view, Member member) {
    MemberState state = view.state(member);
    return (state == MemberState.ARBITER || state.readable())
        && view.own().peer(member.id()).filter(PeerView::stalled).isEmpty();
  }

  private static Decision waits(String what, String why) {
    return new Decision.Wait(Reason.of(RULE, what, why));
  }

  private static Decision waitsFor(String member, String why) {
    return new Decision.Wait(Reason.waitingFor(RULE, member, why));
  }
}
