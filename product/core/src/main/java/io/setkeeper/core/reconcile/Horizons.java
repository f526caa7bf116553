package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.quorum.Quorum;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Protection;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The rule that gives the members their addresses for clients outside the cluster ({@link
 * HorizonPlan}). mongod requires the same horizons of all members, so they change in one reconfig:
 *
 * <pre>
 *   {0* 1 2} → {0* 1 2}, where each has an address in the horizon "external"
 * </pre>
 *
 * <p>Why this is safe:
 *
 * <ul>
 *   <li>No vote and no {@code host} changes, so replication never depends on the outside route.
 *   <li>A member gets an address only if its running mongod enforces authentication, and shows a
 *       certificate with that name. mongod checks neither. One that does not answer is not known to
 *       be protected. An arbiter has no data, and nobody can log in to ask it.
 *   <li>Only the word {@code none} removes a horizon. A missing or faulty annotation changes
 *       nothing.
 *   <li>A change cuts off the clients of the former addresses, so it is not made on a cached view.
 * </ul>
 *
 * <p>A refusal leaves the set whole. Its remedies are operations, and they begin only on a whole
 * set. {@link MemberAddition} does not wait for this rule either.
 */
public final class Horizons {
  private static final String RULE = "horizons";

  private static final String REFUSED = "Not setting the horizons of " + Annotations.EXTERNAL;

  private Horizons() {}

  static Optional<Decision> decide(PrimaryView view) {
    HorizonPlan plan = HorizonPlan.of(view);
    ReplicaSetConfig next = plan.desired();
    if (next.equals(view.config()) || obstacle(plan, next).isPresent()) {
      return Optional.empty();
    }
    if (!view.wanted().fresh()) {
      return Optional.of(
          new Decision.ReadAgain(
              Reason.of(
                  RULE,
                  "Reading everything again before the horizons change",
                  "a cache may be out of date")));
    }
    return Optional.of(
        view.reconfig(
            next,
            RULE,
            next.horizons().isEmpty()
                ? "Removing the members' horizons"
                : "Setting the members' horizons",
            "%s is '%s'"
                .formatted(
                    Annotations.EXTERNAL, view.wanted().annotations().external().orElseThrow())));
  }

  /** Why a set that is otherwise whole does not get the horizons of its annotation. */
  static Optional<Decision> refusal(PrimaryView view) {
    HorizonPlan plan = HorizonPlan.of(view);
    return Optional.of(plan.desired())
        .filter(next -> !next.equals(view.config()))
        .flatMap(next -> obstacle(plan, next))
        .map(why ->
            new Decision.Converged(
                Reason.of(RULE, isRefused(plan) ? REFUSED : "Waiting to set the horizons", why)));
  }

  /**
   * The same reason for a reader outside the pods; empty while a mongod has only not answered yet.
   */
  public static Optional<String> refusal(Snapshot snapshot) {
    return HorizonPlan.of(snapshot)
        .filter(Horizons::isRefused)
        .flatMap(plan -> obstacle(plan, plan.desired()));
  }

  /** Whether a decision is such a refusal. */
  public static boolean isRefusal(Decision decision) {
    return decision instanceof Decision.Converged && decision.reason().what().equals(REFUSED);
  }

  /** What lets the set grow, if it has a horizon that the annotation does not name. */
  public static Optional<String> missingAnnotation(Snapshot snapshot) {
    return HorizonPlan.of(snapshot).filter(plan -> !plan.namesAll()).map(HorizonPlan::suggestion);
  }

  /**
   * Completes the primary's snapshot with the protections that this rule needs. That takes a TLS
   * handshake each, so nobody is asked unless a change is due and all can answer, and the first
   * objection ends the questions.
   */
  public static Snapshot withProtections(
      Snapshot snapshot, Function<Pod, Optional<Protection>> ask) {
    if (!(snapshot.statefulSet() instanceof StatefulSetView.Known set)
        || set.annotations().external().isEmpty()
        || !(snapshot.ownMongod() instanceof Mongod.InSet own && own.writable())
        || set.paused()
        || snapshot.selfPod().filter(Pod::terminating).isPresent()) {
      return snapshot;
    }
    HorizonPlan plan = new HorizonPlan(snapshot, set, own.config());
    ReplicaSetConfig next = plan.desired();
    List<Member> members = announced(plan, next);
    if (members.isEmpty()
        || plan.fault(next).isPresent()
        || !members.stream().allMatch(it -> Quorum.isHealthy(it, own))) {
      return snapshot;
    }
    Map<String, Protection> answers = new HashMap<>();
    for (Member member : members) {
      snapshot
          .pod(member.host())
          .ifPresent(pod -> ask.apply(pod).ifPresent(it -> answers.put(pod.name(), it)));
      if (objection(snapshot, answers, member).isPresent()) {
        break;
      }
    }
    return snapshot.withProtections(answers);
  }

  /** The data-bearing members that get new addresses, with only these. The primary is the first. */
  private static List<Member> announced(HorizonPlan plan, ReplicaSetConfig next) {
    List<Member> members = new ArrayList<>();
    for (Member member : next.members()) {
      Map<String, HostPort> added = new HashMap<>(member.horizons());
      plan.config()
          .member(member.id())
          .ifPresent(it -> added.values().removeAll(it.horizons().values()));
      if (!added.isEmpty() && !member.arbiterOnly()) {
        boolean isOwn = MemberNames.isPod(plan.snapshot(), member, plan.snapshot().self());
        members.add(isOwn ? 0 : members.size(), member.withHorizons(added));
      }
    }
    return members;
  }

  /** Whether more than a missing answer is in the way. */
  private static boolean isRefused(HorizonPlan plan) {
    Snapshot snapshot = plan.snapshot();
    ReplicaSetConfig next = plan.desired();
    return plan.fault(next).isPresent()
        || announced(plan, next).stream()
            .filter(it -> snapshot.protections().containsKey(MemberNames.of(snapshot, it)))
            .anyMatch(it -> objection(snapshot, snapshot.protections(), it).isPresent());
  }

  private static Optional<String> obstacle(HorizonPlan plan, ReplicaSetConfig next) {
    Snapshot snapshot = plan.snapshot();
    return plan.fault(next)
        .or(() ->
            announced(plan, next).stream()
                .flatMap(it -> objection(snapshot, snapshot.protections(), it).stream())
                .findFirst());
  }

  private static Optional<String> objection(
      Snapshot snapshot, Map<String, Protection> answers, Member member) {
    String pod = MemberNames.of(snapshot, member);
    Protection protection = answers.get(pod);
    return protection == null
        ? Optional.of(
            ("%s has not reported its options and its certificate; if this persists, give the"
                    + " sidecar's user the role clusterMonitor")
                .formatted(pod))
        : protection.objection(pod, member.horizons().values());
  }
}
