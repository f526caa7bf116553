package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.KubectlCommands;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Plural;
import io.setkeeper.core.state.SiteRole;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rule that records the state of a migration, from a committed config and before the next
 * reconfig. So the source's votes and priorities are recorded before the first one changes, and
 * stay recorded until all are restored. {@link SiteRules} records a site in the same format.
 */
record JoinRecording(PrimaryView view, PersistedState.Initiated record, Join join) {

  /** After so many removals by somebody else, the pods are not added again. */
  private static final int MAX_REMOVALS = 3;

  /** Neither a migration nor a site's role can be recorded before the pods' names are known. */
  static Optional<Decision> awaitOwnPod(PrimaryView view) {
    if (view.snapshot().selfPod().isEmpty()
        && (view.snapshot().join().isPresent() || SiteRole.isUsedIn(view.config()))) {
      return Optional.of(
          new Decision.Wait(
              Reason.of(
                  Joining.RULE,
                  "Waiting for the API server to show this pod",
                  "its name distinguishes the pods from the source's members")));
    }
    return Optional.empty();
  }

  static Optional<Decision> decide(PrimaryView view) {
    Optional<Join> join = view.situation().migration();
    if (join.isEmpty() || !(view.snapshot().record() instanceof PersistedState.Initiated record)) {
      return Optional.empty();
    }
    JoinRecording recording = new JoinRecording(view, record, join.get());
    Join next = recording.next();
    return recording.write(Optional.of(next), recording.reason(next));
  }

  /** Records a state, unless it is recorded already. */
  Optional<Decision> write(Optional<Join> next, Reason reason) {
    if (next.equals(view.snapshot().join())) {
      return Optional.empty();
    }
    PersistedState.Initiated to =
        withoutUsedReservation().withJoin(next).havingCommitted(view.config());
    return Optional.of(
        view.afterFreshRead(new Decision.Act(new Action.WriteRecord(record, to), reason)));
  }

  /** The refusal to add pods to a source whose automation removes them. */
  static Optional<Decision> refusalToAdd(PrimaryView view) {
    if (!(view.snapshot().record() instanceof PersistedState.Initiated record)
        || record.unfinishedJoin().map(Join::removals).orElse(0) < MAX_REMOVALS) {
      return Optional.empty();
    }
    return Optional.of(
        new Decision.Refuse(
            Reason.of(
                Joining.RULE,
                "Not adding the pods to the source again",
                "something else keeps removing them from the config; stop the operator or script that manages the source's members, then run: "
                    + KubectlCommands.annotate(
                        view.wanted(),
                        Annotations.JOIN_RETRY,
                        Integer.toString(record.highestId())))));
  }

  private Join next() {
    Join.Phase phase = phase();
    if (phase == Join.Phase.FINISHED) {
      return new Join(phase, List.of(), List.of(), Set.of());
    }
    return withPods(
        join.withPhase(phase)
            .withSeeds(request().seeds().isEmpty() ? join.seeds() : request().seeds())
            .withVoters(voters(phase)),
        isAdditionUndone());
  }

  /**
   * The next state, with the pods that are members, and the count of their removals.
   *
   * @param isRemoved whether there was a removal that the recorded pods do not show
   */
  Join withPods(Join next, boolean isRemoved) {
    Set<Integer> added =
        view.podMembers().stream()
            .filter(it ->
                next.phase() == Join.Phase.LEAVE || !(it.arbiterOnly() || view.isScaledDown(it)))
            .map(it -> view.ordinal(it).orElseThrow())
            .collect(Collectors.toSet());
    return next.withAdded(added).withRemovals(removals(added, isRemoved));
  }

  private Join.Phase phase() {
    if (view.sourceMembers().isEmpty()) {
      return Join.Phase.FINISHED;
    }
    if (join.phase() == Join.Phase.FINISH) {
      return join.phase();
    }
    Join.Phase requested = request().phase().orElse(join.phase());
    return requested == Join.Phase.FINISH && view.sourceVotes() ? Join.Phase.TAKE_OVER : requested;
  }

  private List<Join.Voter> voters(Join.Phase phase) {
    if (!phase.takesOver()) {
      boolean restored =
          view.podMembers().stream().allMatch(it -> it.hidden() && it.votes() == 0)
              && VoteTransfer.toSource(view, join).decide().isEmpty();
      return restored ? List.of() : join.voters();
    }
    return Stream.concat(
            join.voters().stream(),
            view.sourceMembers().stream()
                .filter(it ->
                    it.votes() > 0
                        && join.voters().stream()
                            .noneMatch(known -> known.host().equals(it.host())))
                .map(it -> new Join.Voter(it.host(), it.priority(), it.arbiterOnly())))
        .toList();
  }

  private int removals(Set<Integer> added, boolean isRemoved) {
    if (join.phase() == Join.Phase.LEAVE || !view.sourceVotes()) {
      return 0;
    }
    if (join.removals() >= MAX_REMOVALS
        && request().retry().equals(OptionalInt.of(record.highestId()))) {
      return 0;
    }
    boolean isMissing =
        join.added().stream().anyMatch(it -> view.wanted().wants(it) && !added.contains(it));
    return join.removals() + (isMissing || isRemoved ? 1 : 0);
  }

  /** Whether pods were added and removed again between two passes: that takes two configs. */
  private boolean isAdditionUndone() {
    return record
        .reserved()
        .filter(it -> configsSince(it) >= 2 && view.config().highestId() < it.firstId())
        .isPresent();
  }

  /** The state without a reservation for an earlier config, so that a removal counts once. */
  private PersistedState.Initiated withoutUsedReservation() {
    return record.reserved().filter(it -> configsSince(it) > 0).isPresent()
        ? record.havingUsedIds(record.highestId())
        : record;
  }

  private long configsSince(PersistedState.SetApart reservation) {
    return view.config().version().version() - reservation.base().version();
  }

  private Join.Request request() {
    return view.wanted().annotations().join();
  }

  private Reason reason(Join next) {
    if (next.phase() == Join.Phase.FINISHED) {
      return Reason.of(
          JoinRules.FINISH,
          "Recording that the migration has finished",
          "no member of the source is left");
    }
    if (next.phase() != join.phase()) {
      return Reason.of(
          Joining.RULE,
          "Starting the migration's phase " + next.phase().text(),
          Annotations.JOIN_PHASE + " requests it");
    }
    return Reason.of(
        Joining.RULE,
        "Recording the state of the migration",
        next.removals() > join.removals()
            ? "something else has removed pods from the config"
            : "the config has " + Plural.of(next.added().size(), "pod"));
  }
}
