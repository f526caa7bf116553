package io.setkeeper.engine.standby;

import io.setkeeper.core.join.Sites;
import io.setkeeper.core.join.StandbyPromotion;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.reconcile.Recovery;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.SiteReason;
import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.engine.progress.ProgressReason;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The inventory's entries for a switch, a promotion and a rejoin, and the refusals that follow from
 * them. Pure.
 *
 * <p>The config shows a switch to both sites. The other two show only where they run, because the
 * sites have no contact then.
 */
public final class SiteProgress {
  private SiteProgress() {}

  public static Stream<OperationProgress> of(ObservedSet set) {
    return Stream.concat(promotion(set).or(() -> siteSwitch(set)).stream(), rejoin(set).stream());
  }

  /**
   * Why an operation that restarts members or deletes volumes can't begin on this site: the sites
   * are changing, or it is a standby that follows no primary.
   */
  public static Optional<StepReason> obstacle(OperationKind kind, ObservedSet set) {
    Optional<StepReason> unfinished = unfinished(kind, set);
    if (unfinished.isPresent() || !set.isStandby() || set.anyPrimary().isPresent()) {
      return unfinished;
    }
    if (set.snapshot().join().filter(it -> it.phase() == Join.Phase.LEAVE).isPresent()) {
      return Optional.of(SiteReason.REMOVED.with());
    }
    return Optional.of(
        (StandbyPromotion.isFenced(set.snapshot()) ? SiteReason.FENCED : SiteReason.DISCONNECTED)
            .with());
  }

  /**
   * The same for the replacement of a member. A switch waits for each member of the new active site
   * that has no vote yet, so it must not keep such a member from being repaired.
   */
  public static Optional<StepReason> obstacleToReplacing(int ordinal, ObservedSet set) {
    Optional<HostPort> host = set.snapshot().pod(ordinal).map(Pod::host);
    boolean isAwaited =
        set.sites().filter(it -> it.role() == SiteRole.ACTIVE && it.isSwitching()).stream()
            .flatMap(it -> it.own().stream())
            .anyMatch(it -> !it.voting() && host.equals(Optional.of(it.host())));
    return isAwaited ? Optional.empty() : obstacle(OperationKind.MEMBER_REPLACEMENT, set);
  }

  /** Returns if there is no {@link #obstacle}. */
  public static void require(OperationKind kind, ObservedSet set) {
    throwIfPresent(obstacle(kind, set));
  }

  /** Returns if there is no {@link #obstacleToReplacing}. */
  public static void requireReplaceable(int ordinal, ObservedSet set) {
    throwIfPresent(obstacleToReplacing(ordinal, set));
  }

  private static void throwIfPresent(Optional<StepReason> why) {
    if (why.isPresent()) {
      throw BlockedException.unhealthy(why.get());
    }
  }

  /** The refusal of an operation that has to wait for a change of the sites. */
  public static Optional<StepReason> unfinished(OperationKind kind, ObservedSet set) {
    return of(set).filter(it -> it.blocks(kind)).findFirst().map(SiteProgress::refusal);
  }

  private static StepReason refusal(OperationProgress other) {
    return SiteReason.UNFINISHED.with(
        other.what(),
        other.command().map(it -> SiteReason.CONTINUE_WITH.with(it)).or(other::note).orElseThrow());
  }

  private static Optional<OperationProgress> siteSwitch(ObservedSet set) {
    if (set.sites().isEmpty()) {
      return Optional.empty();
    }
    Sites sites = set.sites().get();
    boolean isActive = sites.role() == SiteRole.ACTIVE;
    if (sites.isSwitching()) {
      return Optional.of(
          isActive
              ? ofSwitch(true).continuedBy("standby switch").noting(ProgressReason.REVERSE_THERE)
              : ofSwitch(true).noting(ProgressReason.SWITCH_THERE));
    }
    Mongod.InSet observer = Sites.newestMember(set.snapshot()).orElseThrow();
    boolean isRequested =
        !isActive
            && set.snapshot().join().filter(it -> it.phase() == Join.Phase.ANNOUNCE).isPresent();
    if (!isRequested && !sites.hasVisibleStandby(observer)) {
      return Optional.empty();
    }
    // No vote is moving. So the active site works as usual, and must not depend on a command in the
    // other site for its repairs. A standby without a primary has a more urgent problem.
    OperationProgress progress = ofSwitch(!isActive && observer.primary().isPresent());
    if (isRequested) {
      return Optional.of(
          progress
              .continuedBy("standby switch")
              .noting(ProgressReason.OR_WITHDRAW, Annotations.JOIN_PHASE));
    }
    return Optional.of(
        progress.noting(isActive ? ProgressReason.ASK_STANDBY : ProgressReason.SIDECARS_HIDE));
  }

  private static OperationProgress ofSwitch(boolean affectsThisSite) {
    return entry(OperationKind.SITE_SWITCH, ProgressReason.SITE_SWITCH, affectsThisSite);
  }

  /** It lasts from the request until the new role is recorded. The sidecars do the rest. */
  private static Optional<OperationProgress> promotion(ObservedSet set) {
    Snapshot snapshot = set.snapshot();
    if (set.sites().isEmpty()
        || snapshot.join().isEmpty()
        || !(snapshot.statefulSet() instanceof StatefulSetView.Known wanted)) {
      return Optional.empty();
    }
    Sites sites = set.sites().get();
    OperationProgress progress =
        entry(OperationKind.PROMOTION, ProgressReason.PROMOTION, true).continuedBy("promote");
    if (sites.isIndependent()) {
      return sites.other().isEmpty() ? Optional.of(progress) : Optional.empty();
    }
    return wanted
        .annotations()
        .recoverFrom()
        .flatMap(it -> Recovery.pending(snapshot.seenFrom(it.survivor()), wanted))
        .map(_ -> progress.noting(ProgressReason.OR_WITHDRAW, Annotations.RECOVER_FROM));
  }

  /** Once the new volumes have joined, the set syncs by itself, and only the annotation is left. */
  private static Optional<OperationProgress> rejoin(ObservedSet set) {
    Optional<String> oldUids = set.annotation(Annotations.REJOIN);
    if (oldUids.isEmpty() || !set.isStandby()) {
      return Optional.empty();
    }
    List<String> old = List.of(oldUids.get().split(",", -1));
    boolean isRunning =
        set.snapshot().pvcs().stream().anyMatch(it -> old.contains(it.uid()))
            || (set.sites().isEmpty()
                && set.snapshot().mongods().values().stream()
                    .anyMatch(Mongod.Uninitiated.class::isInstance));
    return Optional.of(
        entry(OperationKind.REJOIN, ProgressReason.REJOIN, isRunning)
            .continuedBy("standby rejoin"));
  }

  private static OperationProgress entry(
      OperationKind kind, ProgressReason title, boolean isRunning) {
    OperationProgress progress =
        OperationProgress.of(kind, title.with(), List.of(title.with()), 0, isRunning);
    return isRunning ? progress : progress.settled();
  }
}
