package io.setkeeper.status;

import static io.setkeeper.core.state.MemberState.DOWN;
import static io.setkeeper.core.state.MemberState.PRIMARY;
import static io.setkeeper.core.state.MemberState.SECONDARY;
import static io.setkeeper.core.state.MemberState.STARTUP2;
import static io.setkeeper.core.state.SiteRole.ACTIVE;
import static io.setkeeper.core.state.SiteRole.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.loop.DryRun;
import io.setkeeper.core.state.AnnotatedSettings;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.observe.MemberReport;
import io.setkeeper.observe.MemberReportJson;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.status.explain.Snapshots;
import io.setkeeper.status.migration.MigrationStatus;
import io.setkeeper.status.migration.SourceDryRun;
import io.setkeeper.status.problem.DirectoryTarget;
import io.setkeeper.status.problem.RemedyCommands;
import io.setkeeper.status.standby.StandbyStatus;
import io.setkeeper.status.view.Changes;
import io.setkeeper.status.view.Colours;
import io.setkeeper.status.view.SetTable;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The status of a site with one pod, whose other site has one member. */
class TwoSitesTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final HostPort POD = Snapshots.host(0);
  private static final HostPort OTHER = HostPort.parse("db-0.db.other.svc.cluster.local");
  private static final RemedyCommands COMMANDS = new RemedyCommands(new DirectoryTarget(), "shop");
  private static final Join FOLLOWING =
      new Join(Join.Phase.FOLLOW, List.of(OTHER), List.of(), Set.of(0)).withStandby(true);
  private static final List<PodInfo> PODS =
      List.of(
          new PodInfo(
              "db-0",
              1,
              "Running",
              List.of(new PodInfo.Container("mongo", OptionalLong.empty(), 0, "")),
              Optional.empty()));

  @ParameterizedTest
  @CsvSource({
    "SECONDARY, 30, replicating, ''",
    "SECONDARY, 600, replicating, standby-lagging",
    "STARTUP2, 0, syncing, ''",
    "RECOVERING, 9000, syncing, standby-degraded",
    "DOWN, 0, disconnected, standby-disconnected"
  })
  void theActiveSiteIsHealthyWhateverItsStandbyDoes(
      MemberState member, int lag, String state, String warning) {
    StatusSnapshot status = status(active(member, lag));

    assertThat(text(status))
        .contains("rs0 is healthy: 1 member, 1 vote", "Site: active; its standby is " + state)
        .doesNotContain("no pod", "setkeeper promote");
    assertThat(status.json().at("/standby/warnings/0/code").asString("")).isEqualTo(warning);
    assertThat(status.warnings()).hasSize(warning.isEmpty() ? 0 : 1);
  }

  @Test
  void aReplicatingStandbyIsHealthyAndNoMigration() {
    StatusSnapshot status = status(standby(PRIMARY, SECONDARY));

    assertThat(text(status))
        .contains(
            "is healthy: 1 member, 0 votes, primary " + OTHER,
            "Site: standby, replicating, 3 s behind, with data up to 2026-01-01T11:59:57Z")
        .doesNotContainIgnoringCase("migrat", "source", "warning");
    assertThat(Json.parse(status.json().path("standby").toString()))
        .isEqualTo(
            Json.parse(
                """
                {"role": "standby", "state": "replicating", "lagSeconds": 3, "dataTime": 1767268797, "warnings": [],
                 "members": [{"host": "db-0.db.other.svc.cluster.local:27017", "state": "PRIMARY", "votes": 1, "lagSeconds": 0}]}
                """));
  }

  @Test
  void aStandbyThatReachesNobodyOffersAPromotionWithItsDataTime() {
    assertThat(text(status(standby(DOWN, SECONDARY))))
        .contains(
            "disconnected, with data up to 2026-01-01T11:59:57Z",
            "Only if the active site is lost, make this site active: setkeeper promote statefulset/db")
        .doesNotContain("is healthy", "source", "recover-from");
  }

  @Test
  void noPromotionIsOfferedWhileTheActiveSiteAnswersOrWithoutData() {
    assertThat(List.of(standby(SECONDARY, SECONDARY), standby(DOWN, STARTUP2)))
        .allSatisfy(
            it -> assertThat(text(status(it))).contains("disconnected").doesNotContain("promote"));
  }

  @Test
  void aPromotedSiteIsHealthyAndMissesItsStandby() {
    Mongod alone =
        Snapshots.inSet(
            0, List.of(ACTIVE.assign(Member.voter(0, POD))), List.of(peer(0, PRIMARY, 0)));

    assertThat(text(status(snapshot(alone, Optional.empty()))))
        .contains(
            "is healthy", "its standby is missing", "setkeeper standby remove statefulset/db");
  }

  @ParameterizedTest
  @CsvSource({"-1, false", "-1, true", "1000001, true"})
  void aFencedSiteLeadsToRejoinAndNeverToARecovery(long configTerm, boolean isRecorded) {
    assertThat(text(status(fenced(configTerm, isRecorded))))
        .contains("Site: standby, fenced", "setkeeper standby rejoin statefulset/db")
        .doesNotContain("is healthy", "recover", "source");
  }

  @Test
  void aViewerLearnsFromTheDecisionThatTheSiteIsFenced() {
    Snapshot snapshot = fenced(-1, true);
    Snapshot viewed =
        snapshot.withMongods(Map.of()).withRecord(new PersistedState.Unknown("forbidden"));

    assertThat(StandbyStatus.of(viewed, dryRun(snapshot).decision(), COMMANDS))
        .map(StandbyStatus::summary)
        .hasValue("standby, fenced");
  }

  @Test
  void aMemberReportShowsTheSameWithoutTheStateConfigMap() {
    for (Snapshot snapshot : List.of(active(SECONDARY, 600), standby(PRIMARY, SECONDARY))) {
      MemberReport sent =
          new MemberReport(
              NOW,
              "",
              Optional.empty(),
              Optional.of((Mongod.InSet) snapshot.ownMongod()),
              dryRun(snapshot).decision(),
              MemberReport.Details.UNKNOWN,
              Optional.empty());
      MemberReport read = MemberReportJson.parse(MemberReportJson.text(sent)).orElseThrow();
      Snapshot viewed =
          snapshot
              .withMongods(Map.of("db-0", read.member().orElseThrow()))
              .withRecord(new PersistedState.Unknown("forbidden"));

      assertThat(StandbyStatus.of(viewed, read.decision(), COMMANDS))
          .isPresent()
          .isEqualTo(status(snapshot).status().standby());
    }
  }

  @Test
  void anUnfinishedSwitchNamesTheCommandThatContinuesIt() {
    Mongod own =
        Snapshots.inSet(
            1,
            List.of(STANDBY.assign(Member.voter(0, OTHER)), ACTIVE.assign(Member.newcomer(1, POD))),
            List.of(peer(0, PRIMARY, 0), peer(1, SECONDARY, 0)));

    assertThat(text(status(snapshot(own, Optional.of(FOLLOWING.withPhase(Join.Phase.TAKE_OVER))))))
        .contains("continue with: setkeeper standby switch statefulset/db")
        .doesNotContainIgnoringCase("migrat");
  }

  @Test
  void aSwitchThatStoppedBeforeTheVotesCanBeContinuedOrUndone() {
    Mongod own = standby(PRIMARY, SECONDARY).ownMongod();

    assertThat(text(status(snapshot(own, Optional.of(FOLLOWING.withPhase(Join.Phase.ANNOUNCE))))))
        .contains(
            "setkeeper standby switch statefulset/db",
            "kubectl annotate statefulset/db join.setkeeper.io/phase- -n shop");
  }

  @Test
  void theActiveSiteReportsAVisibleStandbyBesideItsLag() {
    List<Member> members =
        List.of(members(POD, OTHER).getFirst(), STANDBY.assign(Member.newcomer(1, OTHER)));
    Mongod own = Snapshots.inSet(0, members, List.of(peer(0, PRIMARY, 0), peer(1, SECONDARY, 600)));

    assertThat(text(status(snapshot(own, Optional.empty()))))
        .contains(
            "is healthy",
            "600 s behind",
            "a switch has not finished",
            "Run setkeeper status on the standby");
  }

  @Test
  void aWatchReportsANewStateButNotEveryLag() {
    StatusSnapshot before = status(active(SECONDARY, 600));

    assertThat(Changes.between(before, status(active(SECONDARY, 700)))).isEmpty();
    assertThat(Changes.between(before, status(active(DOWN, 0))))
        .contains("Site: active; its standby is disconnected");
  }

  private static Snapshot active(MemberState other, int lag) {
    return snapshot(
        Snapshots.inSet(0, members(POD, OTHER), List.of(peer(0, PRIMARY, 0), peer(1, other, lag))),
        Optional.empty());
  }

  private static Snapshot standby(MemberState other, MemberState own) {
    return snapshot(
        Snapshots.inSet(1, members(OTHER, POD), List.of(peer(0, other, 0), peer(1, own, 3))),
        Optional.of(FOLLOWING));
  }

  private static Snapshot fenced(long configTerm, boolean isRecorded) {
    ReplicaSetConfig promoted =
        new ReplicaSetConfig(
            "rs0",
            new ConfigVersion(configTerm, 1_000_007),
            List.of(ACTIVE.assign(Member.voter(1, OTHER))),
            Optional.of("65aa"));
    Snapshot snapshot =
        snapshot(
            new Mongod.Removed(Optional.of(promoted), new OpTime(2, 1000, 1)), Optional.empty());
    return isRecorded
        ? snapshot.withRecord(
            new PersistedState.Initiated("1", "65aa", 1)
                .withOldestVersion(1_000_006)
                .with(FOLLOWING))
        : snapshot;
  }

  private static List<Member> members(HostPort active, HostPort standby) {
    return List.of(
        ACTIVE.assign(Member.voter(0, active)),
        STANDBY.assign(AnnotatedSettings.hide(Member.newcomer(1, standby))));
  }

  private static PeerView peer(int id, MemberState state, int lag) {
    return PeerView.of(id, state, state != DOWN, new OpTime(2, NOW.getEpochSecond() - lag, 1));
  }

  private static Snapshot snapshot(Mongod own, Optional<Join> join) {
    return new Snapshot(
        "db-0",
        new StatefulSetView.Known("shop", "db", 1, 0, false, true, AnnotationSpec.NONE),
        List.of(Snapshots.pod(0)),
        List.of(),
        new PersistedState.Initiated("1", "65aa", 1)
            .withOldestVersion(7)
            .withHasSites(true)
            .withJoin(join),
        new LeaseView.Free(),
        Map.of("db-0", own));
  }

  private static DryRun dryRun(Snapshot snapshot) {
    return SourceDryRun.ofSet(snapshot, PODS, Policy.of("rs0"), NOW);
  }

  private static StatusSnapshot status(Snapshot snapshot) {
    DryRun run = dryRun(snapshot);
    SetStatus status =
        Assessment.of(Snapshots.set(1), run, PODS, NOW, _ -> -1)
            .withMigration(MigrationStatus.of(snapshot, List.of(), COMMANDS))
            .withStandby(StandbyStatus.of(run.snapshot(), run.decision(), COMMANDS));
    return new StatusSnapshot(1, PODS, Map.of(), status, Optional.empty());
  }

  private static String text(StatusSnapshot status) {
    return String.join("\n", SetTable.render(status, Colours.NONE, List.of()));
  }

  @Test
  void aStandbyInASandboxIsNamedByItsKubeconfig() {
    assertThat(COMMANDS.copyToStandby("app", "password"))
        .endsWith("--kubeconfig STANDBY_DIR/kubeconfig");
    assertThat(new RemedyCommands(new DirectoryTarget(false), "shop").restartStandby("db"))
        .endsWith("--context STANDBY_CONTEXT");
  }
}
