package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.ConfigDiff;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.quorum.Quorum;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The rule that moves the votes and the primary from a migration's source to the pods, or back:
 *
 * <pre>
 *   {a* b c | 0 1 2} → {a* b c 0 | 1 2} → … → {a* b c 0 1 2} → a steps down
 *   → {a b c 0* 1 2} → {a b 0* 1 2 | c} → … → {0* 1 2 | a b c}
 * </pre>
 *
 * <p>Why this is safe: as in {@link Promotion}, one vote changes in each committed config, a member
 * gets its vote only when it is caught up, and the healthy voters stay a majority. The step-down is
 * not forced. Each step follows from the config alone, so the transfer can be resumed or reversed
 * after any step, and under any primary.
 *
 * <p>It takes one election. Until the step-down, no receiver has a higher priority than the
 * primary. Then only receivers can succeed it, and its own priority is too low to take the role
 * back.
 *
 * <p>An arbiter must vote, so it is removed instead, and added again on the way back.
 *
 * @param receivers the data-bearing members that are to vote, with their final priorities
 * @param arbiters the arbiters to add
 * @param donors the members that are to have no vote
 */
record VoteTransfer(
    PrimaryView view,
    String rule,
    List<Member> receivers,
    List<HostPort> arbiters,
    List<Member> donors) {

  static final String HAND_BACK = "hand-back";
  static final String TAKE_OVER = "take-over";

  static VoteTransfer toPods(PrimaryView view) {
    List<Member> receivers =
        VoteAssignment.holders(view, VoteAssignment.managed(view)).stream()
            .map(it -> it.with(1, MemberAttributes.priority(view, it.with(1, 1))))
            .toList();
    return new VoteTransfer(view, TAKE_OVER, receivers, List.of(), view.sourceMembers());
  }

  /**
   * The transfer that restores the recorded voters. It leaves out arbiters that no reconfig could
   * add: those that need horizons, and those that leave the data-bearing voters without a majority.
   */
  static VoteTransfer toSource(PrimaryView view, Join join) {
    List<Member> source = view.sourceMembers();
    List<Member> receivers =
        source.stream()
            .filter(it -> !it.arbiterOnly() && !view.isRemovalOrdered(it))
            .map(member ->
                join.voters().stream()
                    .filter(it -> it.host().equals(member.host()))
                    .findFirst()
                    .map(it -> member.with(1, it.priority()))
                    .orElse(member))
            .filter(it -> it.votes() > 0)
            .toList();
    long room = receivers.size() - 1 - source.stream().filter(Member::arbiterOnly).count();
    List<HostPort> arbiters =
        join.voters().stream()
            .filter(Join.Voter::arbiter)
            .map(Join.Voter::host)
            .filter(it ->
                view.config().member(it).isEmpty()
                    && !view.wanted().annotations().removals().contains(it))
            .limit(view.config().horizons().isEmpty() ? Math.max(0, room) : 0)
            .toList();
    return new VoteTransfer(view, HAND_BACK, receivers, arbiters, view.podMembers());
  }

  /** Whether a receiver is meant to be electable. */
  boolean hasCandidate() {
    return receivers.stream().anyMatch(it -> it.priority() > 0);
  }

  /** Why the transfer can't start. */
  Optional<Decision> obstacle() {
    if (!hasCandidate()) {
      return Optional.of(
          new Decision.Refuse(
              Reason.of(
                  rule,
                  "Not moving the votes",
                  rule.equals(TAKE_OVER)
                      ? "the annotations %sN leave no pod electable; correct them"
                          .formatted(Annotations.MEMBER)
                      : "none of the source's electable members is left or recorded; keep the votes on the pods with setkeeper migrate")));
    }
    return pending().size() == receivers.size() ? waitForPending() : Optional.empty();
  }

  /** The next step; empty when the transfer is complete. */
  Optional<Decision> decide() {
    return obstacle()
        .or(this::removeArbiterFirst)
        .or(this::makeElectable)
        .or(this::giveVote)
        .or(this::waitForPending)
        .or(() ->
            donors.stream().anyMatch(view::isSelf)
                ? Optional.of(stepDown())
                : setPriorities().or(this::addArbiter).or(() -> takeVote("the primary has moved")));
  }

  /** If a site were lost midway, an arbiter could keep a primary that acknowledges no writes. */
  private Optional<Decision> removeArbiterFirst() {
    return view.sites().isPresent() && donors.stream().anyMatch(Member::arbiterOnly)
        ? takeVote("its site becomes the standby")
        : Optional.empty();
  }

  private List<Member> pending() {
    return receivers.stream().filter(it -> current(it).votes() == 0).toList();
  }

  private Optional<Decision> giveVote() {
    return pending().stream()
        .filter(it -> unfitness(it).isEmpty())
        .findFirst()
        .flatMap(it ->
            isFull()
                ? takeVote(
                    "at most %d members can vote, and %s is next"
                        .formatted(Policy.MAX_VOTERS, view.name(it)))
                : Optional.of(
                    change(
                        it.with(1, Promotion.hasArbiter(view.config()) ? 0 : interimPriority(it)),
                        "Giving %s its vote".formatted(view.name(it)),
                        "it is caught up")));
  }

  /**
   * Beside an arbiter, the priority follows the vote in a config of its own ({@link Promotion}).
   */
  private Optional<Decision> makeElectable() {
    return receivers.stream()
        .filter(
            it -> current(it).voting() && current(it).priority() == 0 && interimPriority(it) > 0)
        .findFirst()
        .map(it ->
            change(
                it.with(1, interimPriority(it)),
                "Making %s electable".formatted(view.name(it)),
                "it has its vote"));
  }

  private double interimPriority(Member receiver) {
    return Math.min(finalPriority(receiver), view.own().self().map(Member::priority).orElse(0.0));
  }

  private static double finalPriority(Member receiver) {
    return receiver.hidden() || receiver.delaySecs() > 0 ? 0 : receiver.priority();
  }

  private Optional<Decision> waitForPending() {
    return pending().stream().flatMap(it -> unfitness(it).stream()).findFirst().map(this::waits);
  }

  /** Why the set can't rely on a member now. */
  private Optional<String> unfitness(Member member) {
    String name = view.name(member);
    if (!Quorum.isHealthy(member, view.own())) {
      return Optional.of(
          "%s is not available: %s".formatted(name, ConvergenceStatus.describe(view, member)));
    }
    if (!view.isCounted(member)) {
      return Optional.of(name + " is being replaced");
    }
    if (view.own()
        .peer(member.id())
        .filter(it -> Quorum.sendsHeartbeats(it, view.own()))
        .isEmpty()) {
      return Optional.of(
          name + " can't reach the primary; check the network and TLS in that direction");
    }
    boolean isUnconfirmed =
        !current(member).voting()
            && view.ordinal(member).isPresent()
            && !Promotion.hasAnswered(view, member);
    if (!view.isCaughtUp(member)) {
      return Optional.of(name + " has not caught up");
    }
    return isUnconfirmed
        ? Optional.of("the mongod of %s has not confirmed that it has the data".formatted(name))
        : Optional.empty();
  }

  private Decision stepDown() {
    List<Member> fit =
        receivers.stream()
            .map(this::current)
            .filter(it -> it.voting() && unfitness(it).isEmpty())
            .toList();
    if (fit.size() < ReplicaSetConfig.majorityOf(receivers.size())
        || fit.stream().noneMatch(view::isElectable)) {
      return waits(
          receivers.stream()
              .flatMap(it -> unfitness(it).stream())
              .findFirst()
              .orElse("no successor is electable"));
    }
    return setPriorities()
        .or(() ->
            fit.stream()
                .filter(this::hasOlderConfig)
                .findFirst()
                .map(it -> waits(view.name(it) + " has not installed the config yet")))
        .orElseGet(() ->
            new Decision.Act(
                new Action.StepDown(),
                Reason.of(
                    rule,
                    "Stepping down " + view.own().self().map(view::name).orElse("the primary"),
                    "its successors have their votes, and are caught up")));
  }

  /** Such a member would lose the election, and writes would wait for the election timeout. */
  private boolean hasOlderConfig(Member member) {
    return view.snapshot()
        .pod(member.host())
        .map(pod -> view.snapshot().mongod(pod.name()))
        .or(() -> Optional.ofNullable(view.snapshot().sources().get(member.host())))
        .filter(it ->
            it instanceof Mongod.InSet in
                && view.config().version().isNewerThan(in.config().version()))
        .isPresent();
  }

  /** The primary must stay electable, so a donor keeps a priority until it has stepped down. */
  private Optional<Decision> setPriorities() {
    double lowest =
        receivers.stream().mapToDouble(Member::priority).filter(it -> it > 0).min().orElseThrow();
    ReplicaSetConfig next = view.config();
    for (Member receiver : receivers) {
      if (current(receiver).voting() && (finalPriority(receiver) > 0 || !view.isSelf(receiver))) {
        next = next.change(receiver.id(), it -> it.with(1, finalPriority(receiver)));
      }
    }
    for (Member donor : donors) {
      next =
          next.change(
              donor.id(),
              it -> it.with(it.votes(), view.isSelf(it) ? Math.min(it.priority(), lowest) : 0));
    }
    return next.equals(view.config())
        ? Optional.empty()
        : Optional.of(
            view.reconfig(
                next,
                rule,
                "Changing " + String.join("; ", ConfigDiff.between(view.config(), next)),
                "only members that keep their votes may be elected"));
  }

  private Optional<Decision> addArbiter() {
    return arbiters.stream()
        .filter(_ -> !isFull())
        .findFirst()
        .map(host ->
            view.reconfig(
                view.config().plus(List.of(Member.arbiter(view.highestId() + 1, host))),
                rule,
                "Adding %s as an arbiter".formatted(host),
                "it was one before the take-over"));
  }

  /** Unavailable members and arbiters come first, because they acknowledge no writes. */
  private Optional<Decision> takeVote(String why) {
    return donors.reversed().stream()
        .filter(it -> it.votes() > 0 && !view.isSelf(it))
        .min(
            Comparator.comparing((Member it) -> !view.isWiped(it))
                .thenComparing(view::isCounted)
                .thenComparing(Member::arbiterOnly))
        .map(it ->
            it.arbiterOnly()
                ? view.reconfig(
                    view.config().without(it::equals),
                    rule,
                    "Removing the arbiter " + view.name(it),
                    why)
                : change(it.with(0, 0), "Taking the vote of " + view.name(it), why));
  }

  private boolean isFull() {
    return view.config().members().stream().mapToInt(Member::votes).sum() >= Policy.MAX_VOTERS;
  }

  private Member current(Member receiver) {
    return view.config().member(receiver.id()).orElseThrow();
  }

  private Decision change(Member to, String what, String why) {
    return view.reconfig(view.config().change(to.id(), _ -> to), rule, what, why);
  }

  Decision waits(String why) {
    return new Decision.Wait(
        Reason.of(
            rule,
            rule.equals(TAKE_OVER) ? "Waiting to take over" : "Waiting to hand back to the source",
            why));
  }
}
