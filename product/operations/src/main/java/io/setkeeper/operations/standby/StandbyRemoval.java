package io.setkeeper.operations.standby;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.migration.MigrationPlanReason;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.SiteRequest;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.SideEffectReason;
import io.setkeeper.engine.SideEffects;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.ToleranceNotes;
import io.setkeeper.engine.ToleranceReason;
import io.setkeeper.manifests.model.DeclaredSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The steps of {@code standby remove}. It deletes no Kubernetes object and no data. */
final class StandbyRemoval implements StandbyProcedure.Change {
  private final SiteRequests requests;
  private final Predicate<StepReason> confirms;

  /** The step names the members, so the user is asked again after a switch. */
  private Optional<StepReason> confirmed = Optional.empty();

  StandbyRemoval(SiteRequests requests, Predicate<StepReason> confirms) {
    this.requests = requests;
    this.confirms = confirms;
  }

  @Override
  public Plan plan(ObservedSite site) {
    if (site.newest().primary().isEmpty()) {
      throw BlockedException.unhealthy(StandbyReason.REMOVAL_NEEDS_PRIMARY.with());
    }
    return StandbyProcedure.planOf(List.of(removal(site)), List.of(), List.of());
  }

  @Override
  public List<StepReason> faultTolerance(ToleranceNotes site) {
    return List.of(ToleranceReason.WITHOUT_STANDBY.with());
  }

  private static StepReason removal(ObservedSite site) {
    if (site.sites().isSwitching()) {
      throw new BlockedException(StandbyReason.SWITCHING.with());
    }
    List<String> members = site.names(site.sites().standby());
    if (members.isEmpty()) {
      return StandbyReason.FORGET.with();
    }
    return (mayBePromoted(site) ? StandbyReason.REMOVE_SILENT : StandbyReason.REMOVE).with(members);
  }

  /** Only the heartbeats to a promoted standby fence this site, and its removal stops them. */
  private static boolean mayBePromoted(ObservedSite site) {
    return site.isActive()
        && site.sites().standby().stream()
            .flatMap(it -> site.newest().peer(it.id()).stream())
            .noneMatch(PeerView::healthy);
  }

  @Override
  public List<StepReason> sideEffects(ObservedSite site) {
    List<Member> standby = site.sites().standby();
    List<StepReason> notes = new ArrayList<>(SideEffects.ofRemoval(site.snapshot(), standby));
    // A site knows only its own backups.
    if (!standby.isEmpty() && site.isActive() == site.set().status().backup().isEmpty()) {
      notes.add(SideEffectReason.STANDBY_BACKUPS_END.with());
    }
    return notes;
  }

  @Override
  public StepResult step(ObservedSite site) {
    StepReason step = removal(site);
    if (!confirmed.equals(Optional.of(step))
        && !confirms.test(StandbyReason.REMOVE_QUESTION.with(step))) {
      return StepResult.Blocked.refused(StandbyReason.NOT_CONFIRMED.with("standby remove"));
    }
    confirmed = Optional.of(step);
    return requests.request(site, SiteRequest.Kind.REMOVE, step);
  }

  @Override
  public Optional<StepResult> withoutSites(ObservedSet set) {
    Snapshot snapshot = set.snapshot();
    if (ObservedSite.isRemoved(snapshot)) {
      requests.adopt(set, Annotations.SITE_REQUEST);
      String pvcs =
          snapshot.pvcs().stream().map(it -> " pvc/" + it.name()).collect(Collectors.joining());
      return Optional.of(
          new StepResult.Done(
              List.of(StandbyReason.REMOVED_HERE.with(DeclaredSet.recordName(set.name()), pvcs))));
    }
    boolean isRequested =
        confirmed.isPresent() || SiteRequests.exists(set, SiteRequest.Kind.REMOVE);
    if (!isRequested || snapshot.join().isPresent() || ObservedSite.of(set).isPresent()) {
      return Optional.empty();
    }
    requests.adopt(set, Annotations.SITE_REQUEST);
    // Other commands learn from the state ConfigMap that the standby is gone.
    boolean isRecorded =
        snapshot.record() instanceof PersistedState.Initiated record
            && set.primary()
                .map(Mongod.InSet::config)
                .filter(it ->
                    !SiteRole.isUsedIn(it) && record.oldestVersion() >= it.version().version())
                .isPresent();
    return Optional.of(
        isRecorded
            ? new StepResult.Done(List.of(StandbyReason.REMOVED_THERE.with()))
            : new StepResult.Waiting(MigrationPlanReason.SIDECARS_WORK.with()));
  }
}
