package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.ConfigDiff;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.state.AnnotatedSettings;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberSpec;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The rule that sets priority, hidden, delay and tags of members as the annotations say, and the
 * node's zone as a tag. A setting that has gone from its annotation goes from the member, too
 * ({@link AnnotatedSettings}). No vote changes by it, so the attributes of all members change in
 * one reconfig:
 *
 * <pre>
 *   {0* 1 2} → {0* 1 2}, where 1 has priority 2
 * </pre>
 *
 * <p>A primary that is to become unelectable steps down first, because mongod refuses a config in
 * which the primary that writes it can't be elected (recorded: reconfig_refusals).
 *
 * <p>A voter that is to lose its vote gets its delay only afterwards. While the vote can't be
 * taken, the majority needs this member, and the delay would stop majority writes.
 *
 * <p>An attribute that never had an annotation stays as it is in the config, with one exception: a
 * voter without priority gets one, unless it is hidden or delayed. Such a voter is half promoted
 * ({@link Promotion}), or it was about to be removed and is wanted again. An annotation can keep
 * its priority at 0.
 */
final class MemberAttributes {
  private static final String RULE = "wishes-of-members";

  private MemberAttributes() {}

  static Optional<Decision> decide(PrimaryView view) {
    ReplicaSetConfig next = view.config();
    for (Member member : view.config().members()) {
      if (VoteAssignment.isManaged(view, member)) {
        Member desired = desired(view, member);
        // While the primary steps down, a member that could not stay primary gets no more priority.
        boolean passedOver =
            desired.priority() > member.priority()
                && ElectableSecondaries.mustBeUnelectable(view, member);
        next =
            next.change(
                member.id(),
                m -> passedOver ? desired.with(desired.votes(), m.priority()) : desired);
      }
    }
    if (next.equals(view.config())) {
      return Optional.empty();
    }
    boolean resigns =
        next.member(view.own().selfId()).filter(self -> self.priority() == 0).isPresent();
    return Optional.of(resigns ? withoutSelf(view, next) : reconfig(view, next));
  }

  /** Changes all other members first. That may make one of them electable. */
  private static Decision withoutSelf(PrimaryView view, ReplicaSetConfig desired) {
    int self = view.own().selfId();
    ReplicaSetConfig next = desired.change(self, m -> view.config().member(self).orElseThrow());
    return next.equals(view.config()) ? switchOver(view) : reconfig(view, next);
  }

  /** The member with the attributes that it should have. Its vote stays. */
  static Member desired(PrimaryView view, Member member) {
    MemberSpec annotations = VoteAssignment.settings(view, member);
    boolean hidden = annotations.hidden().orElse(member.hidden());
    boolean losesVoteFirst =
        member.votes() > 0 && member.delaySecs() == 0 && !VoteAssignment.mayVote(view, member);
    long delay = losesVoteFirst ? 0 : VoteAssignment.delay(view, member);
    double priority = member.votes() == 0 ? 0 : priority(view, member);
    return member
        .with()
        .priority(hidden || delay > 0 ? 0 : priority)
        .hidden(hidden)
        .delaySecs(delay)
        .tags(tags(view, member))
        .build();
  }

  /** The priority of a member that votes. */
  static double priority(PrimaryView view, Member member) {
    MemberSpec annotations = VoteAssignment.settings(view, member);
    if (annotations.votes().orElse(1) == 0
        || annotations.hidden().orElse(member.hidden())
        || VoteAssignment.delay(view, member) > 0) {
      return 0;
    }
    return annotations.priority().orElse(member.priority() == 0 ? 1 : member.priority());
  }

  private static Map<String, String> tags(PrimaryView view, Member member) {
    Map<String, String> tags = new HashMap<>(member.tags());
    view.snapshot()
        .pod(member.host())
        .flatMap(Pod::zone)
        .ifPresent(z -> tags.put(Member.ZONE_TAG, z));
    return AnnotatedSettings.of(member).tags(tags, VoteAssignment.annotation(view, member));
  }

  private static Decision switchOver(PrimaryView view) {
    return ElectableSecondaries.switchOver(
            view,
            RULE,
            "annotations give this member priority 0",
            "a primary must be electable, so the next primary's sidecar makes the change")
        .orElseGet(
            () -> ElectableSecondaries.waits(RULE, "Waiting to set this primary's priority to 0"));
  }

  private static Decision reconfig(PrimaryView view, ReplicaSetConfig next) {
    return view.reconfig(
        next,
        RULE,
        "Changing " + String.join("; ", ConfigDiff.between(view.config(), next)),
        "the StatefulSet's annotations or the nodes' zones require it");
  }
}
