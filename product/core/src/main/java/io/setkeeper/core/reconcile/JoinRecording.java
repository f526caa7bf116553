package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.KubectlCommands;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.join.Sites;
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
 * stay recorded until all are restored.
 */
record JoinRecording(PrimaryView view, PersistedState.Initiated record, Join join) {

  /** After so many removals by somebody else, the pods are not added again. */
  private static final int MAX_REMOVALS = 3;

  static Optional<JoinRecording> of(PrimaryView view) {
    return view.snapshot().record() instanceof PersistedState.Initiated record
        ? view.snapshot()
            .join()
            .or(() -> view.sites().map(SiteRules::following))
            .map(join -> new JoinRecording(view, record, join))
        : Optional.empty();
  }

  static Optional<Decision> decide(PrimaryView view) {
    if (view.snapshot().selfPod().isEmpty()
        && (view.snapshot().join().isPresent() || SiteRole.isUsedIn(view.config()))) {
      return Optional.of(
          new Decision.Wait(
              Reason.of(
                  Joining.RULE,
                  "Waiting for the API server to show this pod",
                  "its name distinguishes the pods from the source's members")));
    }
    return of(view).flatMap(JoinRecording::update);
  }

  private Optional<Decision> update() {
    Optional<Join> next =
        view.sites().filter(Sites::isIndependent).isPresent()
            ? Optional.empty()
            : Optional.of(next());
    return next.equals(view.snapshot().join())
        ? Optional.empty()
        : Optional.of(
            view.afterFreshRead(
                new Decision.Act(
                    new Action.WriteRecord(
                        record,
                        withoutUsedReservation().withJoin(next).havingCommitted(view.config())),
                    view.sites()
                        .map(it -> reason(it, next))
                        .orElseGet(() -> reason(next.orElseThrow())))));
  }

  /** The refusal to add pods to a source whose automation removes them. */
  Optional<Decision> refusalToAdd() {
    if (join.removals() < MAX_REMOVALS) {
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
    Join.Phase phase = view.sites().map(this::phaseOf).orElseGet(this::phase);
    if (phase == Join.Phase.FINISHED) {
      return new Join(phase, List.of(), List.of(), Set.of());
    }
    Set<Integer> added =
        view.podMembers().stream()
            .filter(it -> phase == Join.Phase.LEAVE || !(it.arbiterOnly() || view.isScaledDown(it)))
            .map(it -> view.ordinal(it).orElseThrow())
            .collect(Collectors.toSet());
    return view.sites()
        .map(SiteRules::following)
        .orElseGet(
            () ->
                join.withSeeds(request().seeds().isEmpty() ? join.seeds() : request().seeds())
                    .withVoters(voters(phase)))
        .with()
        .phase(phase)
        .added(added)
        .removals(removals(added))
        .build();
  }

  /** A site's phase follows the config. A standby that was removed does not join again. */
  private Join.Phase phaseOf(Sites sites) {
    if (sites.role() == SiteRole.ACTIVE) {
      return Join.Phase.TAKE_OVER;
    }
    if (join.phase() == Join.Phase.LEAVE
        || (!join.added().isEmpty()
            && sites.own().isEmpty()
            && !SiteRole.isUsedIn(view.config()))) {
      return Join.Phase.LEAVE;
    }
    return request().phase().filter(it -> it == Join.Phase.ANNOUNCE).orElse(Join.Phase.FOLLOW);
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
                .filter(
                    it ->
                        it.votes() > 0
                            && join.voters().stream()
                                .noneMatch(known -> known.host().equals(it.host())))
                .map(it -> new Join.Voter(it.host(), it.priority(), it.arbiterOnly())))
        .toList();
  }

  private int removals(Set<Integer> added) {
    if (join.phase() == Join.Phase.LEAVE || !view.sourceVotes()) {
      return 0;
    }
    if (join.removals() >= MAX_REMOVALS
        && request().retry().equals(OptionalInt.of(record.highestId()))) {
      return 0;
    }
    boolean removed =
        join.added().stream().anyMatch(it -> view.wanted().wants(it) && !added.contains(it));
    return join.removals() + (removed || (!join.standby() && isAdditionUndone()) ? 1 : 0);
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

  private static Reason reason(Sites sites, Optional<Join> next) {
    return Reason.of(
        SiteRules.RULE,
        next.filter(it -> it.phase() == Join.Phase.LEAVE).isPresent()
            ? "Recording that the standby was removed"
            : "Recording this site as " + sites.role().text(),
        "the config has " + Plural.of(sites.own().size(), "pod"));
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
