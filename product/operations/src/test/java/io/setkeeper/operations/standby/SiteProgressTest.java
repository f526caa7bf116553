package io.setkeeper.operations.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.Pvc;
import io.setkeeper.core.state.RecoveryRequest;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.engine.progress.ProgressReason;
import io.setkeeper.engine.standby.SiteProgress;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.operations.inventory.OperationInventory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SiteProgressTest {
  private static final List<OperationKind> WAITING =
      List.of(
          OperationKind.UPGRADE,
          OperationKind.ROLLBACK,
          OperationKind.VOLUME_REPLACEMENT,
          OperationKind.MEMBER_REPLACEMENT);

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final FakeSite site = new FakeSite(fixture);

  private static Stream<OperationKind> inventory(ObservedSet set) {
    return OperationInventory.of(set, List.of()).stream()
        .map(OperationProgress::kind)
        .filter(it -> it != OperationKind.EXTERNAL_CHANGE);
  }

  private static Stream<StepReason> blockingMaintenance(ObservedSet set) {
    return SiteProgress.of(set)
        .filter(it -> it.blocks(OperationKind.MAINTENANCE))
        .map(OperationProgress::what);
  }

  private String refusal(OperationKind kind, ObservedSet set) {
    Wording words = new Wording(fixture.runtime(), FakeSet.described("db", "rs0", 2));
    return SiteProgress.obstacle(kind, set)
        .map(it -> words.of(it) + ". " + words.remedy(it).orElseThrow())
        .orElse("");
  }

  private ObservedSet with(Snapshot snapshot) {
    ObservedSet set = site.read();
    return new ObservedSet(
        set.statefulSet(), set.container(), snapshot, set.status(), set.podObjects());
  }

  @Test
  void aReplicatingStandbyHasNothingUnfinished() {
    assertThat(inventory(site.read())).isEmpty();
    assertThat(refusal(OperationKind.UPGRADE, site.read())).isEmpty();
  }

  @Test
  void anInterruptedSwitchIsTheCauseOfEachRefusalOnTheStandby() {
    site.announce();

    assertThat(inventory(site.read())).containsExactly(OperationKind.SITE_SWITCH);
    assertThat(blockingMaintenance(site.read())).containsExactly(ProgressReason.SITE_SWITCH.with());
    assertThat(WAITING)
        .allSatisfy(it ->
            assertThat(refusal(it, site.read()))
                .contains(
                    "unfinished operation: Switch of the sites",
                    "continue with: setkeeper standby switch db"));
  }

  @Test
  void anAnnouncedStandbyThatLosesTheActiveSiteIsRefusedAsDisconnected() {
    site.announce();
    site.loseOtherSite();

    assertThat(refusal(OperationKind.UPGRADE, site.read())).contains("does not follow a primary");
  }

  @Test
  void theActiveSiteListsASwitchThatHasMovedNoVoteAndStillAdmitsRepairs() {
    site.takeOver();
    site.reconfig(it -> it.withHidden(false));

    assertThat(inventory(site.read())).containsExactly(OperationKind.SITE_SWITCH);
    assertThat(blockingMaintenance(site.read())).isEmpty();
    assertThat(refusal(OperationKind.MEMBER_REPLACEMENT, site.read())).isEmpty();
  }

  @Test
  void aFormerActiveSiteThatWasShutDownBeforeItHidItsMembersLeavesNoSwitch() {
    site.takeOver();
    site.loseOtherSite();

    assertThat(inventory(site.read())).isEmpty();
  }

  @Test
  void whileTheVotesMoveBothSitesRefuseAndNameTheSiteThatContinues() {
    site.reconfig(it -> it.withHidden(false).with(1, 1));
    assertThat(refusal(OperationKind.UPGRADE, site.read()))
        .contains("run setkeeper standby switch on the other site");

    site.assign(SiteRole.ACTIVE, SiteRole.STANDBY);
    site.record = site.inPhase(Join.Phase.TAKE_OVER);
    assertThat(refusal(OperationKind.UPGRADE, site.read()))
        .contains("continue with: setkeeper standby switch db");
  }

  @Test
  void theNewActiveSiteMayReplaceOnlyAMemberThatStillWaitsForItsVote() {
    site.assign(SiteRole.ACTIVE, SiteRole.STANDBY);
    site.reconfig(it -> it.id() == 0 ? it.withHidden(false).with(1, 1) : it);
    site.record = site.inPhase(Join.Phase.TAKE_OVER);

    assertThat(SiteProgress.obstacleToReplacing(0, site.read())).isPresent();
    assertThat(SiteProgress.obstacleToReplacing(1, site.read())).isEmpty();
  }

  @Test
  void aRemovedStandbyIsNotToldToReconnect() {
    site.record = site.inPhase(Join.Phase.LEAVE);
    site.loseOtherSite();

    assertThat(refusal(OperationKind.UPGRADE, site.read())).contains("has been removed");
  }

  @Test
  void aRequestedPromotionIsUnfinishedOnlyForTheConfigThatItNames() {
    site.loseOtherSite();
    AnnotationSpec request =
        AnnotationSpec.NONE.withRecoverFrom(
            Optional.of(RecoveryRequest.parse("db-1@1/7 without db-0.prod:27017")));
    StatefulSetView wanted = new StatefulSetView.Known("shop", "db", 2, 0, false, true, request);
    assertThat(refusal(OperationKind.UPGRADE, with(site.read().snapshot().withStatefulSet(wanted))))
        .contains("Promotion of this site", "continue with: setkeeper promote db");

    site.reconfig(it -> it);
    assertThat(inventory(with(site.read().snapshot().withStatefulSet(wanted)))).isEmpty();
  }

  @Test
  void aForcedPromotionIsUnfinishedUntilTheRoleIsRecorded() {
    site.promote();
    assertThat(inventory(site.read())).isEmpty();

    site.record = site.inPhase(Join.Phase.FOLLOW);
    assertThat(inventory(site.read())).containsExactly(OperationKind.PROMOTION);
  }

  @Test
  void aRejoinRefusesOtherOperationsOnlyWhileAnOldVolumeIsLeft() {
    site.annotations.put(Annotations.REJOIN, "old-0,old-1");
    Snapshot halfway = site.read().snapshot().withPvcs(List.of(new Pvc("data-db-1", 1, "old-1")));
    assertThat(refusal(OperationKind.MEMBER_REPLACEMENT, with(halfway)))
        .contains("continue with: setkeeper standby rejoin db");

    assertThat(inventory(site.read())).containsExactly(OperationKind.REJOIN);
    assertThat(blockingMaintenance(site.read())).isEmpty();
    assertThat(refusal(OperationKind.MEMBER_REPLACEMENT, site.read())).isEmpty();
  }

  @Test
  void aFencedSiteIsRefusedWithTheCommandThatRejoinsIt() {
    Snapshot standby = site.read().snapshot();
    Mongod removed =
        new Mongod.Removed(
            Optional.of(site.config.without(FakeSite::isOwn).withVersion(1_000_007)),
            new OpTime(1_000_001, 1000, 1));

    assertThat(refusal(OperationKind.UPGRADE, with(standby.withMongods(Map.of("db-0", removed)))))
        .contains("is fenced", "setkeeper standby rejoin statefulset/db");
  }
}
