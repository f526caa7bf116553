package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.join.Sites;
import io.setkeeper.core.join.Situation;
import io.setkeeper.core.join.StandbyPromotion;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Plural;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRequest;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The rules for a replica set with a standby. The active site is an ordinary set. The standby joins
 * it with hidden members without votes, and changes only those. A switch is one reconfig that
 * exchanges the {@link SiteRole}s, followed by a {@link VoteTransfer}:
 *
 * <pre>
 *   {a* b c | 0 1 2} → the same, where 0, 1 and 2 are active → … → {0* 1 2 | a b c}
 * </pre>
 *
 * <p>Why the sites can't undo each other's changes: only the site that a committed config calls
 * active gives votes, and its reconfig names that config's version. The state ConfigMaps only
 * follow the config ({@link #recordRole}). So the other site can reverse a switch after any step,
 * with the same request.
 */
public final class SiteRules {
  /** The rule that keeps the members of a former active site out of the replica set. */
  public static final String FENCED = "fence-after-promotion";

  static final String RULE = "standby";
  private static final String SWITCH = "switch-sites";

  private SiteRules() {}

  /** Raises the term again if a restart has lost it. The config must stay forced until then. */
  static Optional<Decision> restoreTerm(PrimaryView view) {
    ReplicaSetConfig config = view.config();
    OpTime at = config.version().term() < 0 ? StandbyPromotion.promotedAt(config) : OpTime.NONE;
    long term = StandbyPromotion.termAfter(at.term());
    if (at.isNone() || view.own().term() >= term) {
      return Optional.empty();
    }
    Reason reason = Reason.of(RULE, "Raising the promoted site's term", "a restart has reset it");
    return Optional.of(
        view.own().equals(view.snapshot().ownMongod())
            ? new Decision.Act(new Action.ForceReconfig(config, config, term), reason)
            : new Decision.Wait(reason));
  }

  /** Records the role that a committed config gives this site. */
  static Optional<Decision> recordRole(PrimaryView view) {
    if (view.sites().isEmpty()
        || !(view.snapshot().record() instanceof PersistedState.Initiated record)) {
      return Optional.empty();
    }
    Sites sites = view.sites().get();
    Join recorded = view.snapshot().join().orElseGet(() -> following(sites));
    JoinRecording recording = new JoinRecording(view, record, recorded);
    Join.Phase phase = phase(view, sites, recorded);
    return recording.write(
        sites.isIndependent()
            ? Optional.empty()
            : Optional.of(recording.withPods(following(sites).withPhase(phase), false)),
        Reason.of(
            RULE,
            phase == Join.Phase.LEAVE
                ? "Recording that the standby was removed"
                : "Recording this site as " + sites.role().text(),
            "the config has " + Plural.of(sites.own().size(), "pod")));
  }

  /** A standby that was removed does not join again. */
  private static Join.Phase phase(PrimaryView view, Sites sites, Join recorded) {
    if (sites.role() == SiteRole.ACTIVE) {
      return Join.Phase.TAKE_OVER;
    }
    if (recorded.phase() == Join.Phase.LEAVE
        || (!recorded.added().isEmpty()
            && sites.own().isEmpty()
            && !SiteRole.isUsedIn(view.config()))) {
      return Join.Phase.LEAVE;
    }
    return view.wanted()
        .annotations()
        .join()
        .phase()
        .filter(it -> it == Join.Phase.ANNOUNCE)
        .orElse(Join.Phase.FOLLOW);
  }

  /** The rules for a standby's own members, in their order. */
  static List<Function<PrimaryView, Optional<Decision>>> ofStandby(Join join) {
    return join.phase() == Join.Phase.LEAVE
        ? List.of()
        : List.of(JoinRules::add, view -> standBy(view, join));
  }

  /** A standby leaves its votes for the active site to take. */
  private static Optional<Decision> standBy(PrimaryView view, Join join) {
    if (view.sites().filter(Sites::isSwitching).isPresent()) {
      return Optional.of(
          new Decision.Wait(
              Reason.of(
                  RULE,
                  "Waiting for the other site to take the votes",
                  "it has begun a switch; to reverse that, run setkeeper standby switch on this site")));
    }
    return JoinRules.announceOrHide(view, join);
  }

  /** The decision of a standby that has nothing to do. */
  static Decision atRest(Join join) {
    return new Decision.Converged(
        join.phase() == Join.Phase.LEAVE
            ? Reason.of(
                Joining.RULE,
                "Nothing to do",
                "the pods have left the replica set, so the StatefulSet can be deleted")
            : Reason.of(
                RULE, "Nothing to do", "this site is the standby, and replicates without votes"));
  }

  /** Carries out a request, or confirms to a new standby that this site follows these rules. */
  static Optional<Decision> decide(PrimaryView view) {
    return view.sites()
        .flatMap(sites ->
            view.wanted()
                .annotations()
                .join()
                .site()
                .filter(it ->
                    it.version() == view.config().version().version()
                        && SiteRole.isUsedIn(view.config()))
                .flatMap(it ->
                    it.kind() == SiteRequest.Kind.SWITCH
                        ? switchOver(view, sites)
                        : remove(view, sites))
                .map(view::afterFreshRead)
                .or(() -> confirm(view, sites)));
  }

  private static Optional<Decision> confirm(PrimaryView view, Sites sites) {
    return JoinRules.change(
        view,
        view.config().changeAll(it -> sites.own().contains(it) ? sites.role().assign(it) : it),
        RULE,
        "Tagging this site's members as " + sites.role().text(),
        "the replica set has a standby");
  }

  private static Optional<Decision> switchOver(PrimaryView view, Sites sites) {
    if (sites.role() == SiteRole.ACTIVE || !view.wanted().definesMembers()) {
      return Optional.empty();
    }
    if (sites.other().stream().noneMatch(SiteRole.ACTIVE::includes)) {
      return refuses(
          SWITCH,
          "Not switching",
          "the active site has not confirmed its standby; upgrade its Setkeeper, and check that it is not paused");
    }
    // The wait for a missing member must not hide why its pod can't be added.
    return JoinRules.obstacleToTakeOver(view)
        .map(it -> JoinRules.add(view).orElse(it))
        .or(() ->
            JoinRules.change(
                view,
                view.config()
                    .changeAll(it ->
                        (sites.own().contains(it) ? SiteRole.ACTIVE : SiteRole.STANDBY).assign(it)),
                SWITCH,
                "Making this site active",
                "a switch was requested, and its members are caught up"));
  }

  private static Optional<Decision> remove(PrimaryView view, Sites sites) {
    return sites.isSwitching()
        ? refuses(RULE, "Not removing the standby", "it still has votes; finish the switch first")
        : JoinRules.change(
            view,
            view.config().without(sites.standby()::contains).changeAll(SiteRole::clear),
            RULE,
            "Removing the standby",
            "it was requested");
  }

  /** The refusal to become a second standby, which would take the first one for the active site. */
  static Optional<Decision> refusalToAdd(PrimaryView view) {
    return view.sites()
        .filter(it -> it.role() == SiteRole.STANDBY)
        .flatMap(it -> it.other().stream().filter(SiteRole.STANDBY::includes).findFirst())
        .flatMap(it ->
            refuses(
                RULE,
                "Not joining as a second standby",
                "%s belongs to another standby; run setkeeper standby remove on the active site first"
                    .formatted(it.host())));
  }

  /**
   * Records that this site has lost its role, for a sidecar without a primary in its own site. From
   * then on it asks the other site's members, and {@link Fencing} freezes those of its own that
   * have an older config. The config may be uncommitted, but its predecessor is not.
   */
  static Optional<Decision> recordDemotion(Snapshot snapshot) {
    if (!(snapshot.record() instanceof PersistedState.Initiated record)) {
      return Optional.empty();
    }
    Optional<ReplicaSetConfig> stored =
        switch (snapshot.ownMongod()) {
          case Mongod.InSet own -> Optional.of(own.config());
          case Mongod.Removed own -> own.config();
          case Mongod.Uninitiated _, Mongod.Unknown _ -> Optional.empty();
        };
    return stored
        .filter(it -> SiteRole.isUsedIn(it) && record.isOf(it) && !record.hasReplaced(it))
        .flatMap(config ->
            Sites.of(snapshot, config)
                .filter(it -> isDemoted(snapshot, it))
                .map(sites ->
                    record
                        .with(snapshot.join().orElseGet(() -> following(sites)))
                        .withOldestVersion(
                            Math.max(record.oldestVersion(), config.version().version() - 1))))
        .filter(it -> !it.equals(record))
        .map(it ->
            new Decision.Act(
                new Action.WriteRecord(record, it),
                Reason.of(
                    RULE,
                    "Recording that the other site has taken over",
                    "this member's config shows it")));
  }

  /**
   * Corrects the state of a standby that an older sidecar has recorded as a migration. It needs no
   * primary, because the image may be updated only for a promotion.
   */
  static Optional<Decision> recordStandby(Snapshot snapshot, StatefulSetView.Known wanted) {
    if (!(snapshot.record() instanceof PersistedState.Initiated record)) {
      return Optional.empty();
    }
    return Situation.of(snapshot)
        .migration()
        .filter(it ->
            (it.isPassive() && wanted.annotations().join().standby())
                || (snapshot.ownMongod() instanceof Mongod.InSet own
                    && record.isOf(own.config())
                    && own.self()
                        .filter(self -> self.tags().containsKey(SiteRole.TAG))
                        .isPresent()))
        .map(it ->
            new Decision.Act(
                new Action.WriteRecord(record, record.with(it.withStandby(true))),
                Reason.of(
                    RULE,
                    "Recording that the source is the other site",
                    "an older sidecar has recorded a migration")));
  }

  private static boolean isDemoted(Snapshot snapshot, Sites sites) {
    return snapshot.ownMongod() instanceof Mongod.InSet own
        ? snapshot.join().isEmpty() && own.primary().filter(sites.other()::contains).isPresent()
        : sites.own().isEmpty();
  }

  /** The state of a site that has just become the standby. */
  private static Join following(Sites sites) {
    return new Join(
            Join.Phase.FOLLOW,
            sites.other().stream().map(Member::host).toList(),
            List.of(),
            Set.of())
        .withStandby(true);
  }

  private static Optional<Decision> refuses(String rule, String what, String why) {
    return Optional.of(new Decision.Refuse(Reason.of(rule, what, why)));
  }
}
