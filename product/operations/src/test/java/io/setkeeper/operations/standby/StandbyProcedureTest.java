package io.setkeeper.operations.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.migration.Migration;
import io.setkeeper.core.plan.migration.MigrationPlanReason;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.RecoveryRequest;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.core.users.UsersView;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.SideEffectReason;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.ToleranceReason;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.ConnectedClient;
import io.setkeeper.operations.migrate.ConnectedClientCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class StandbyProcedureTest {
  private static final String OTHER_SITE = "db-0.prod:27017,db-1.prod:27017";

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final FakeSite site = new FakeSite(fixture);
  private Instant now = Instant.ofEpochSecond(1300);
  private boolean agrees = true;

  private Operation operation(Function<SiteRequests, StandbyProcedure.Change> change) {
    SiteRequests requests = new SiteRequests(fixture.patches(), () -> now);
    return new Operation(() -> new StandbyProcedure(site, requests, change.apply(requests), true));
  }

  private Operation switchOver(boolean ignoresClients) {
    return operation(it ->
        new SiteSwitch(
            site, it, new ConnectedClientCheck(site, fixture.kube()), () -> now, ignoresClients));
  }

  private Operation promote() {
    return operation(it -> new SitePromotion(it, () -> now, _ -> agrees));
  }

  private Operation remove() {
    return operation(it -> new StandbyRemoval(it, _ -> agrees));
  }

  /** Runs the steps of some seconds, unless the operation finishes earlier. */
  private String run(Operation operation, int seconds) {
    List<StepResult> results = new ArrayList<>();
    do {
      results.add(operation.step());
      now = now.plusSeconds(1);
    } while (results.size() < seconds
        && !(results.getLast() instanceof StepResult.Done
            || results.getLast() instanceof StepResult.Blocked));
    return results.stream().distinct().toList().toString();
  }

  private String run(Operation operation) {
    return run(operation, 40);
  }

  private void declareAnotherPassword() {
    Principal app = Principal.user("app", "shop");
    site.users =
        new UsersView.Known(
            UserAnnotations.of(Map.of()),
            List.of(
                new UsersView.Declared(
                    "db-app",
                    app,
                    List.of(),
                    List.of(),
                    List.of("password"),
                    new UsersView.Binding.Current())),
            List.of(),
            List.of(new UsersView.Stored(app, "1", Optional.of("db-app"))),
            Map.of());
  }

  @Test
  void aSiteOfTwoSaysThatItsBaseBackupsEndWhenItGetsTheVotes() {
    site.set.withBackups();

    assertThat(switchOver(false).plan().notes()).asString().contains("BASE_BACKUPS_END");
    site.loseOtherSite();
    assertThat(promote().step()).asString().contains("BASE_BACKUPS_END");
  }

  @Test
  void aRemovalNamesTheStandbysDelayedMemberAndItsBackups() {
    site.takeOver();
    site.reconfig(it -> it.id() == 3 ? it.withDelaySecs(60) : it);

    assertThat(remove().plan().notes())
        .contains(
            SideEffectReason.MEMBER_LEAVES.with(SideEffectReason.DELAYED.with("db-1.prod:27017")),
            SideEffectReason.STANDBY_BACKUPS_END.with());
  }

  @Test
  void aSwitchAnnouncesTheMembersAndRepeatsItsRequestForEachConfigVersion() {
    Operation operation = switchOver(false);
    run(operation);
    assertThat(site.requests()).isEqualTo(Map.of(Annotations.JOIN_PHASE, "announce"));
    site.announce();
    run(operation);
    assertThat(site.requests()).containsEntry(Annotations.SITE_REQUEST, "switch@8");
    site.reconfig(it -> it);
    run(operation);
    assertThat(site.requests()).containsEntry(Annotations.SITE_REQUEST, "switch@9");
  }

  @Test
  void aSwitchSaysHowOldAResumeTokenMayBeBeforeItsFirstStep() {
    assertThat(switchOver(false).plan().notes()).contains(StandbyReason.STREAMS_CONTINUE.with());
    assertThat(run(switchOver(false)))
        .containsSubsequence("STREAMS_CONTINUE", "OPLOG_WINDOW{window=PT2H}", "step=ANNOUNCE");
  }

  @Test
  void aSwitchAndAPromotionCountTheVotesThatThisSiteGets() {
    var afterwards = ToleranceReason.AFTERWARDS.with(ToleranceReason.TWO_VOTERS.with());

    assertThat(switchOver(false).plan().notes()).contains(afterwards);
    site.loseOtherSite();
    agrees = false;
    assertThat(run(promote())).containsSubsequence(afterwards.toString(), "NOT_CONFIRMED");
  }

  @Test
  void aRemovalSaysThatNoSiteIsLeftToTakeOver() {
    assertThat(remove().plan().notes()).contains(ToleranceReason.WITHOUT_STANDBY.with());
  }

  @Test
  void aPromotionWarnsOfChangeStreamsBeforeItAsks() {
    site.loseOtherSite();
    agrees = false;
    assertThat(run(promote())).containsSubsequence("DATA_TIME", "STREAMS_BREAK", "NOT_CONFIRMED");
  }

  @Test
  void aResumedSwitchRemovesTheAnnotationsOfTheKilledOne() {
    site.announce();
    run(switchOver(false));
    site.takeOver();

    assertThat(run(switchOver(false))).contains("Done[summary=[SWITCHED");
    assertThat(site.requests()).isEmpty();
  }

  @Test
  void theActiveSiteNamesItsStandbyAndKeepsItsOwnRecoveryRequest() {
    site.takeOver();
    site.annotations.put(Annotations.RECOVER_FROM, "db-0@1/9 without db-1");

    for (Operation operation : List.of(switchOver(false), promote())) {
      assertThat(run(operation)).contains("Blocked[why=ALREADY_ACTIVE", "db-0.prod");
      assertThat(operation.abort()).isTrue();
    }
    assertThat(site.requests()).containsOnlyKeys(Annotations.RECOVER_FROM);
  }

  @Test
  void aDirectClientStopsTheSwitchButAnExporterDoesNot() {
    site.announce();
    site.directClients.add(new ConnectedClient("10.0.0.7", "reports", 1));
    site.directClients.add(new ConnectedClient("127.0.0.1", "exporter", 1));
    Operation operation = switchOver(false);

    assertThat(run(operation))
        .contains("Blocked[why=CLIENTS_WOULD_BREAK{clients=[10.0.0.7 (reports)]");
    assertThat(operation.abort()).isTrue();
    assertThat(site.requests()).isEmpty();
    assertThat(run(switchOver(true))).contains("step=SWITCH");
  }

  @Test
  void anAbortedCommandSendsNoMoreRequests() {
    Operation operation = switchOver(false);
    run(operation);
    assertThat(operation.abort()).isTrue();
    run(operation);

    assertThat(site.requests()).isEmpty();
  }

  @Test
  void aSwitchWaitsForAMemberThatLags() {
    site.applied[1] = 100;

    assertThat(run(switchOver(false))).contains("LAGS");
    assertThat(site.requests()).isEmpty();
  }

  @Test
  void anOutdatedPasswordOfTheSidecarStopsASwitch() {
    site.rejectedPassword = Optional.of("secret/db-auth");

    assertThat(run(switchOver(true)))
        .contains("Blocked[why=PASSWORD_DIFFERS{object=secret/db-auth}");
    assertThat(site.requests()).doesNotContainKey(Annotations.JOIN_PHASE);
  }

  @Test
  void anUnfinishedRotationOfAUserStopsASwitch() {
    Principal app = Principal.user("app", "shop");
    site.users =
        new UsersView.Known(
            UserAnnotations.of(Map.of()),
            List.of(
                new UsersView.Declared(
                    "db-app",
                    app,
                    List.of(),
                    List.of(),
                    List.of(),
                    new UsersView.Binding.Current())),
            List.of(),
            List.of(
                new UsersView.Stored(app, "1", Optional.of("db-app")),
                new UsersView.Stored(
                    Principal.user("app-alt", "shop"), "2", Optional.of("db-app"))),
            Map.of());

    assertThat(run(switchOver(true))).contains("Blocked[why=USER_ROTATING{secret=db-app}");
  }

  @Test
  void anOutdatedPasswordStopsASwitchButNotAPromotion() {
    declareAnotherPassword();

    assertThat(run(switchOver(true))).contains("Blocked[why=USERS_DIFFER{secrets=[db-app]}");
    site.loseOtherSite();
    assertThat(run(promote())).containsSubsequence("USERS_DIFFER", "step=PROMOTE");
  }

  @Test
  void anUnfinishedSwitchIsReversedWithoutChecksAndPreventsARemoval() {
    site.reconfig(it -> it.withHidden(false).with(1, 1));
    site.stopped.add(3);

    assertThat(run(remove())).contains("Blocked[why=SWITCHING");
    assertThat(run(switchOver(false))).contains("step=REVERSE");
    assertThat(site.requests()).isEqualTo(Map.of(Annotations.SITE_REQUEST, "switch@8"));
  }

  @Test
  void aSwitchStopsWhenTheOtherSiteReversesIt() {
    Operation operation = switchOver(false);
    site.assign(SiteRole.ACTIVE, SiteRole.STANDBY);
    run(operation);
    site.assign(SiteRole.STANDBY, SiteRole.ACTIVE);

    assertThat(run(operation)).contains("Blocked[why=REVERSED");
  }

  @Test
  void aPromotionIsRefusedWhenAnotherHeartbeatArrives() {
    assertThat(run(promote(), 5)).contains("Blocked[why=OTHER_SITE_ANSWERS");
    assertThat(site.requests()).isEmpty();
  }

  @Test
  void aPromotionWaitsUntilTheLastHeartbeatsExpireAndChoosesTheNewestMember() {
    site.applied[1] = 1001;
    Operation operation = promote();
    for (int second = 0; second < 12; second++) {
      site.silence = Duration.ofSeconds(second);
      assertThat(run(operation, 1)).doesNotContain("Blocked", "DATA_TIME");
    }
    site.loseOtherSite();

    assertThat(run(operation))
        .containsSubsequence("pod=db-1, time=1970-01-01T00:16:41Z", "KEEP_OLD_SITE_OFF");
    assertThat(site.requests())
        .containsEntry(Annotations.RECOVER_FROM, "db-1@1/7 without " + OTHER_SITE);
  }

  @Test
  void nothingIsRequestedWithoutConfirmationOrByAPlan() {
    assertThat(switchOver(false).plan().steps()).hasSize(2);
    assertThat(remove().plan().steps()).hasSize(1);
    assertThat(promote().plan().toString()).contains("OTHER_SITE_ANSWERS", "DATA_TIME");
    agrees = false;
    assertThat(run(remove())).contains("NOT_CONFIRMED");
    site.loseOtherSite();
    assertThat(run(promote())).containsSubsequence("DATA_TIME", "NOT_CONFIRMED");

    assertThat(site.requests()).isEmpty();
  }

  @Test
  void theUserIsAskedAgainIfTheNewestMemberStops() {
    site.loseOtherSite();
    site.applied[1] = 1001;
    Operation operation = promote();
    run(operation);
    site.stopped.add(1);
    agrees = false;

    assertThat(run(operation))
        .containsSubsequence("00:16:40Z", "PODS_GIVEN_UP{pods=[db-1]}", "NOT_CONFIRMED");
    assertThat(site.requests()).isEmpty();
  }

  @Test
  void aRequestThatTheSidecarHasRecordedIsNotReplaced() {
    site.loseOtherSite();
    run(promote());
    String request = "db-0@1/7 without " + OTHER_SITE;
    site.record = site.record.begun(RecoveryRequest.parse(request));
    site.applied[1] = 1001;
    run(promote());

    assertThat(site.requests()).containsEntry(Annotations.RECOVER_FROM, request);
  }

  @Test
  void aLastingRefusalOfTheSidecarIsShownAndItsRequestWithdrawn() {
    site.loseOtherSite();
    Json.with(site.pod, "metadata", "annotations")
        .put(Annotations.DECISION_KIND, new Decision.Refuse(Reason.of("a", "b", "c")).kind())
        .put(Annotations.REASON, "db-1 is silent");
    Operation operation = promote();

    assertThat(run(operation)).containsSubsequence("Blocked[why=SIDECAR_REFUSES", "db-1 is silent");
    assertThat(operation.abort()).isTrue();
    assertThat(site.requests()).isEmpty();
  }

  @Test
  void aResumedPromotionFinishesWhenTheVotesAndTheUsersAreComplete() {
    site.loseOtherSite();
    run(promote());
    site.promote();
    site.isConverged = false;
    assertThat(run(promote())).contains("WRITABLE").doesNotContain("Done");
    site.isConverged = true;
    site.users = new UsersView.Pending("reading");
    assertThat(run(promote())).doesNotContain("Done");
    site.users = UsersView.NONE;

    assertThat(run(promote())).containsSubsequence("Done[summary=[PROMOTED", "00:16:40Z");
    assertThat(site.requests()).isEmpty();
  }

  @Test
  void aPromotionNamesItsStepsInsteadOfTheChangesOfTheConfig() {
    site.loseOtherSite();
    site.isConverged = false;
    Operation operation = promote();
    String said = run(operation);
    site.promote();
    site.primary = -1;
    said += run(operation);
    site.primary = 0;
    site.reconfig(it -> it.id() == 1 ? it.with(0, 0) : it);
    said += run(operation);

    assertThat(said)
        .containsSubsequence("FORCING", "ELECTING", "WRITABLE", "GIVING_VOTES", "voters=1")
        .doesNotContain("PROGRESS");
  }

  @Test
  void aPromotionGivesUpAStoppedPodAndFinishesWithoutIt() {
    site.loseOtherSite();
    site.stopped.add(1);
    site.isConverged = false;
    Operation operation = promote();
    run(operation);
    assertThat(site.requests()).containsValue("db-0@1/7 without db-1.dr:27017," + OTHER_SITE);
    site.promote();
    assertThat(run(operation)).doesNotContain("Done");
    site.settle();

    assertThat(run(operation)).contains("PROMOTED", "PODS_UNAVAILABLE{pods=[db-1]}");
  }

  @Test
  void duringASwitchASiteWithHalfOfTheVotesIsPromoted() {
    site.assign(SiteRole.ACTIVE, SiteRole.STANDBY);
    site.reconfig(it -> it.withHidden(false).with(1, 1));
    site.loseOtherSite();
    run(promote());

    assertThat(site.requests()).containsValue("db-0@1/9 without " + OTHER_SITE);
  }

  @Test
  void duringASwitchAMajorityWithoutAnElectableMemberIsPromoted() {
    site.config = site.config.without(it -> it.id() == 3);
    site.reconfig(it -> it.with(1, it.priority()));
    site.loseOtherSite();
    run(promote());

    assertThat(site.requests()).containsValue("db-0@1/8 without db-0.prod:27017");
  }

  @Test
  void duringASwitchASiteWithAMajorityForcesNothing() {
    site.reconfig(it -> it.id() == 3 ? it.with(0, 0) : it.withHidden(false).with(1, 1));
    site.primary = 0;
    site.loseOtherSite();
    Operation operation = promote();
    run(operation);
    assertThat(site.requests()).isEqualTo(Map.of(Annotations.SITE_REQUEST, "switch@8"));
    site.takeOver();

    assertThat(run(operation)).contains("Done[summary=[HAD_MAJORITY");
  }

  @Test
  void aRemovedStandbySaysHowToDeleteItAndCantBePromoted() {
    run(remove());
    assertThat(site.requests()).containsValue("remove@7");
    site.config = site.config.without(FakeSite::isOwn);
    site.record = site.inPhase(Join.Phase.LEAVE);

    assertThat(run(remove())).contains("REMOVED_HERE");
    assertThat(site.requests()).isEmpty();
    assertThat(run(promote())).contains("WAS_REMOVED");
  }

  @Test
  void aRemovalOnTheActiveSiteFinishesWhenItIsRecorded() {
    site.takeOver();
    Operation operation = remove();
    run(operation);
    site.config = site.config.without(it -> !FakeSite.isOwn(it));
    site.reconfig(SiteRole::clear);
    assertThat(run(operation)).doesNotContain("Done", "Blocked");
    site.record = site.record.havingCommitted(site.config);

    assertThat(run(operation)).contains("REMOVED_THERE");
    assertThat(run(remove())).contains("NO_STANDBY");
  }

  @Test
  void theRemovalOfASilentStandbyWarnsThatItMayHaveBeenPromoted() {
    site.takeOver();
    assertThat(run(remove())).contains("step=REMOVE{");
    site.loseOtherSite();
    List<StepReason> questions = new ArrayList<>();

    run(operation(it -> new StandbyRemoval(it, question -> !questions.add(question))));

    assertThat(questions)
        .containsExactly(
            StandbyReason.REMOVE_QUESTION.with(
                StandbyReason.REMOVE_SILENT.with(List.of(OTHER_SITE.split(",", -1)))));
  }

  @Test
  void aStandbyThatIsStoredAsAMigrationCanBePromoted() {
    site.loseOtherSite();
    site.record = site.record.withJoin(site.record.join().map(it -> it.withStandby(false)));
    site.settle();

    assertThat(run(promote())).contains("step=PROMOTE");
  }

  @Test
  void aStandbyAndAMigrationRefuseEachOthersCommands() {
    assertThat(Migration.next(site.read().snapshot(), Migration.Goal.NEW_MEMBERS))
        .isEqualTo(new Next.Refuse<>(MigrationPlanReason.STANDBY.with()));
    site.record = site.record.withJoin(site.record.join().map(it -> it.withStandby(false)));
    site.annotations.put(Annotations.JOIN_PHASE, "announce");
    Operation operation = switchOver(false);

    assertThat(run(operation)).contains("MIGRATING");
    assertThat(operation.abort()).isTrue();
    assertThat(site.requests()).containsOnlyKeys(Annotations.JOIN_PHASE);
  }

  @Test
  void aShardedClusterIsRefusedByName() {
    ObjectNode statefulSet = fixture.objects().get(ProcedureFixture.SET);
    Json.with(statefulSet, "metadata", "labels").put(Labels.CLUSTER, "shop");
    OperationTarget target = fixture.target(FakeSet.described("db", "rs0", 2), () -> now);

    assertThat(run(StandbyProcedure.promote(target, _ -> true))).contains("SHARDED{cluster=shop}");
  }
}
