package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.join.StandbyPromotion;
import io.setkeeper.core.state.AnnotatedSettings;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The rule that adds wanted pods as members as soon as they answer, several in one reconfig,
 * without vote and priority:
 *
 * <pre>
 *   {0* 1 2} + 3 → {0* 1 2 | 3}
 * </pre>
 *
 * <p>Why this is safe: without a vote, a new member counts in no majority. So any number of members
 * can be added at once (recorded: the same rule works for all versions from 4.4), and an empty one
 * can't help an outdated candidate to win.
 *
 * <p>A pod is added only if its mongod has answered that it is empty, or that it was removed from
 * this very set. A mongod with other data would lose it to the initial sync, so it is never added.
 * A mongod whose volume can't be checked is not known to be empty ({@link EmptyVolumeCheck} has the
 * argument).
 *
 * <p>An arbiter is different: mongod requires that it votes (source: member_config.cpp). So each
 * arbiter is a voting change, and is added alone. It has no data that it could lack:
 *
 * <pre>
 *   {0* 1} + 2 → {0* 1 2}, where 2 is an arbiter
 * </pre>
 *
 * <p>If the set has horizons, a new member gets its addresses in the same reconfig: mongod refuses
 * it otherwise. They come from the annotation, and are never guessed. A pod without them waits, and
 * the others are added. Its certificate is not checked, because the set needs the member anyway.
 */
final class MemberAddition {
  private static final String RULE = "newcomers-without-vote";

  private MemberAddition() {}

  /**
   * Adds pods to a migration's source: hidden from its clients, and without arbiters, which vote.
   */
  static Optional<Decision> hidden(PrimaryView view) {
    List<Pod> missing = missing(view).stream().filter(pod -> !isArbiter(view, pod)).toList();
    List<Pod> diverged =
        missing.stream()
            .filter(pod ->
                view.sites().isPresent()
                    && StandbyPromotion.mayHaveDiverged(
                        view.snapshot().mongod(pod.name()), view.own().term()))
            .toList();
    return decide(
            view,
            withOneCopy(view, missing.stream().filter(pod -> !diverged.contains(pod)).toList()),
            AnnotatedSettings::hide)
        .or(() ->
            diverged.stream()
                .findFirst()
                .map(pod ->
                    new Decision.Refuse(
                        Reason.of(
                            SiteRules.FENCED,
                            "Not adding %s: the other site was promoted".formatted(pod.name()),
                            "its volume may have writes that the active site lacks; setkeeper standby rejoin saves them, and makes this site the standby"))));
  }

  /**
   * Leaves out the empty pods that should wait for a standby's first member, and copy its data
   * ({@code StandbySync}). They do not wait for one whose mongod is down.
   */
  private static List<Pod> withOneCopy(PrimaryView view, List<Pod> missing) {
    if (!lacksFirstCopy(view)) {
      return missing;
    }
    List<Pod> waiting =
        missing.stream()
            .filter(pod ->
                view.snapshot().mongod(pod.name()) instanceof Mongod.Uninitiated it && it.empty())
            .skip(awaitsFirstCopy(view) ? 0 : 1)
            .toList();
    return missing.stream().filter(pod -> !waiting.contains(pod)).toList();
  }

  private static boolean lacksFirstCopy(PrimaryView view) {
    return view.sites().filter(it -> it.role() == SiteRole.STANDBY).isPresent()
        && view.podMembers().stream().noneMatch(it -> view.state(it).readable());
  }

  /** Whether no member of this standby has the data yet, and one is getting it. */
  static boolean awaitsFirstCopy(PrimaryView view) {
    return lacksFirstCopy(view)
        && view.podMembers().stream()
            .anyMatch(it -> view.isWiped(it) || view.state(it) == MemberState.STARTUP);
  }

  static Optional<Decision> decide(PrimaryView view) {
    return decide(view, missing(view), UnaryOperator.identity());
  }

  private static Optional<Decision> decide(
      PrimaryView view, List<Pod> missing, UnaryOperator<Member> settings) {
    List<Pod> ready = new ArrayList<>();
    List<String> refused = new ArrayList<>();
    for (Pod pod : missing) {
      switch (view.snapshot().mongod(pod.name())) {
        case Mongod.Uninitiated other when other.empty() -> ready.add(pod);
        case Mongod.Uninitiated other when other.contents() == Mongod.Contents.UNSEEN -> {} // waits
        case Mongod.Uninitiated other -> refused.add(pod.name() + " has data of its own");
        case Mongod.Removed removed when isOfThisSet(view, removed.replicaSetId()) ->
            ready.add(pod);
        case Mongod.Removed removed when removed.config().isEmpty() -> {} // its set is unknown
        case Mongod.Removed removed -> refused.add(pod.name() + " belongs to another set");
        case Mongod.InSet in when !isOfThisSet(view, in.config().replicaSetId()) ->
            refused.add(pod.name() + " belongs to another set");
        case Mongod.InSet in when isUnawareOfRemoval(view, in) -> ready.add(pod);
        case Mongod.InSet in -> {} // it will learn that it was removed
        case Mongod.Unknown unknown -> {} // ConvergenceStatus reports the wait
      }
    }
    if (!ready.isEmpty()) {
      return Optional.of(addThoseWithHorizons(view, ready, settings));
    }
    return refused.isEmpty() ? Optional.empty() : Optional.of(refuse(refused));
  }

  private static List<Pod> missing(PrimaryView view) {
    return view.snapshot().pods().stream()
        .filter(p -> view.wanted().definesMembers() && view.wanted().wants(p.ordinal()))
        .filter(p -> !p.terminating() && view.wanted().annotations().isKnown(p.ordinal()))
        .filter(p -> view.memberOf(p).isEmpty())
        .toList();
  }

  private static boolean isOfThisSet(PrimaryView view, Optional<String> replicaSetId) {
    return replicaSetId.isPresent() && replicaSetId.equals(view.config().replicaSetId());
  }

  /**
   * Whether the member can't learn that it was removed. That happens when a member that a recovery
   * request gave up comes back: none of the current members is in its config, so it asks none of
   * them. As a new member it learns the current config, and rolls back the writes that only it has.
   * The user asked for that.
   */
  private static boolean isUnawareOfRemoval(PrimaryView view, Mongod.InSet in) {
    return view.config().version().isNewerThan(in.config().version())
        && in.primary().isEmpty()
        && view.config().members().stream()
            .noneMatch(m -> in.config().member(m.host()).isPresent());
  }

  private static Decision addThoseWithHorizons(
      PrimaryView view, List<Pod> ready, UnaryOperator<Member> settings) {
    HorizonPlan horizons = HorizonPlan.of(view);
    ReplicaSetConfig config = horizons.beforeAddition();
    List<Pod> addressed = new ArrayList<>();
    List<String> faults = new ArrayList<>();
    for (Pod pod : ready) {
      ReplicaSetConfig next =
          config.plus(
              List.of(horizons.joining(Member.newcomer(config.highestId() + 1, pod.host()))));
      Optional<String> fault = horizons.fault(next);
      fault.ifPresent(faults::add);
      if (fault.isEmpty()) {
        config = next;
        addressed.add(pod);
      }
    }
    return addressed.isEmpty()
        ? new Decision.Refuse(
            Reason.of(
                RULE,
                "Can't add %s without its external address".formatted(ready.getFirst().name()),
                faults.getFirst()))
        : add(view, addressed, settings);
  }

  private static Decision add(PrimaryView view, List<Pod> ready, UnaryOperator<Member> settings) {
    List<Pod> data = ready.stream().filter(pod -> !isArbiter(view, pod)).toList();
    if (data.isEmpty() && view.config().voters().size() >= Policy.MAX_VOTERS) {
      return new Decision.Refuse(
          Reason.of(
              RULE,
              "Not adding %s as an arbiter".formatted(ready.getFirst().name()),
              "an arbiter has to vote, and %d members already do".formatted(Policy.MAX_VOTERS)));
    }
    List<Pod> next = data.isEmpty() ? ready.subList(0, 1) : data;
    List<Member> added = new ArrayList<>();
    int highest = view.highestId();
    for (Pod pod : next) {
      int id = id(view, pod, highest);
      highest = Math.max(highest, id);
      added.add(
          isArbiter(view, pod) ? Member.arbiter(id, pod.host()) : Member.newcomer(id, pod.host()));
    }
    HorizonPlan horizons = HorizonPlan.of(view);
    ReplicaSetConfig config =
        horizons
            .beforeAddition()
            .plus(added.stream().map(settings).map(horizons::joining).toList());
    String how = data.isEmpty() ? "as an arbiter" : "without a vote";
    return view.reconfig(
        config,
        RULE,
        "Adding %s %s"
            .formatted(next.stream().map(Pod::name).collect(Collectors.joining(", ")), how),
        next.size() == 1
            ? "it belongs to the StatefulSet, and its mongod answers and has no other data"
            : "they belong to the StatefulSet, and their mongods answer and have no other data");
  }

  private static boolean isArbiter(PrimaryView view, Pod pod) {
    return view.wanted().annotations().member(pod.ordinal()).arbiter();
  }

  /**
   * The {@code _id} of a new member: the pod's ordinal if it was never used, or else the next
   * number. Each {@code _id} is used once ({@link MemberIdReservation}).
   */
  private static int id(PrimaryView view, Pod pod, int highest) {
    boolean recorded = view.snapshot().record() instanceof PersistedState.Initiated;
    return recorded && pod.ordinal() > highest ? pod.ordinal() : highest + 1;
  }

  private static Decision refuse(List<String> refused) {
    return new Decision.Refuse(
        Reason.of(
            RULE,
            "Can't add every pod: " + String.join(", ", refused),
            "an initial sync would delete that data; save it, empty the volume, and the pod is"
                + " added"));
  }
}
