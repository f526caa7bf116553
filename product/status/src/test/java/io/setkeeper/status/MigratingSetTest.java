package io.setkeeper.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.reconcile.Reconciler;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.status.explain.Snapshots;
import io.setkeeper.status.migration.MigrationStatus;
import io.setkeeper.status.problem.DirectoryTarget;
import io.setkeeper.status.problem.RemedyCommands;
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

/**
 * The status of one pod that joins a source of one member. Only the pod's mongod can be queried.
 */
class MigratingSetTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final MongoSet SET = Snapshots.set(1);
  private static final HostPort SOURCE = HostPort.parse("db-0.db.old.svc.cluster.local");
  private static final HostPort POD = HostPort.parse(SET.host("db-0"));
  private static final Member HIDDEN = new Member(1, POD, 0, 0, true, 0, false, false, Map.of());
  private static final List<Member> FOLLOWING = List.of(Member.voter(0, SOURCE), HIDDEN);
  private static final List<Member> TAKEN_OVER =
      List.of(Member.newcomer(0, SOURCE), Member.voter(1, POD));

  private Join join = new Join(Join.Phase.FOLLOW, List.of(SOURCE), List.of(), Set.of(0));
  private Optional<Decision> published = Optional.empty();
  private String version = "7.0.34";

  @Test
  void aSyncedSetIsHealthyUnderTheSourcesPrimaryAndLeadsToMigrate() {
    SetStatus status = status(mongod(FOLLOWING, MemberState.PRIMARY, MemberState.SECONDARY));

    assertThat(text(status))
        .contains(
            "rs0 is healthy: 2 members, 1 vote, primary " + SOURCE,
            "setkeeper migrate statefulset/db --state")
        .doesNotContain("no pod");
    assertThat(status.primary()).isEmpty();
    assertThat(StatusJson.of(status).at("/migration/stage").asString()).isEqualTo("ready");
  }

  @Test
  void aSyncingSetIsNotHealthy() {
    assertThat(text(status(mongod(FOLLOWING, MemberState.PRIMARY, MemberState.STARTUP2))))
        .contains("is not healthy", "setkeeper status --wait")
        .doesNotContain("setkeeper migrate");
  }

  @Test
  void theSidecarSaysWhyItCannotJoin() {
    publishAfter(
        new Mongod.Uninitiated(true, Optional.of("rs0")),
        new Mongod.Unknown("the key is rejected", false));

    assertThat(text(status(new Mongod.Uninitiated(true, Optional.of("rs0")))))
        .contains("the key is rejected");
  }

  @Test
  void aRefusalOfTheSidecarIsShownWhateverItsWording() {
    published =
        PodInfo.of(
                Json.parse(
                    """
                    {"metadata": {"annotations": {"setkeeper.io/decision-kind": "refuse", "setkeeper.io/rule": "lasting-names",
                      "setkeeper.io/decision": "Changing nothing", "setkeeper.io/reason": "the names are unknown"}}}
                    """))
            .decision();

    assertThat(text(status(mongod(FOLLOWING, MemberState.PRIMARY, MemberState.SECONDARY))))
        .contains("rs0: Changing nothing (the names are unknown)");
  }

  @Test
  void aPodThatTheSourceCannotReachIsNotHealthy() {
    publishAfter(
        mongod(FOLLOWING, MemberState.PRIMARY, MemberState.SECONDARY),
        sourceThatSees(MemberState.DOWN));

    assertThat(status(mongod(FOLLOWING, MemberState.PRIMARY, MemberState.SECONDARY)).healthy())
        .isFalse();
  }

  @Test
  void anOutdatedDecisionDoesNotHideThatTheSourceIsDown() {
    publishAfter(
        mongod(FOLLOWING, MemberState.PRIMARY, MemberState.SECONDARY),
        sourceThatSees(MemberState.SECONDARY));

    assertThat(text(status(mongod(FOLLOWING, MemberState.DOWN, MemberState.SECONDARY))))
        .contains("Waiting for the source's primary")
        .doesNotContain("recover-from", "is healthy");
  }

  @ParameterizedTest
  @CsvSource({"TAKE_OVER, migrate --finish", "FOLLOW, migrate --back", "LEAVE, migrate --abort"})
  void withTheVotesInThePodsThePhaseDecidesTheNextCommand(Join.Phase phase, String command) {
    join = new Join(phase, List.of(SOURCE), List.of(new Join.Voter(SOURCE, 1, false)), Set.of(0));

    assertThat(text(status(mongod(TAKEN_OVER, MemberState.SECONDARY, MemberState.PRIMARY))))
        .contains("setkeeper " + command + " statefulset/db");
  }

  @Test
  void aFinishedMigrationIsShownUntilTheUpgrade() {
    join = new Join(Join.Phase.FINISHED, List.of(), List.of(), Set.of());
    Mongod alone = mongod(List.of(Member.voter(1, POD)), MemberState.REMOVED, MemberState.PRIMARY);

    assertThat(text(status(alone))).contains("setkeeper upgrade --to 8.0");
    version = "8.0.23";
    assertThat(text(status(alone))).doesNotContain("Migration");
  }

  /** Takes the sidecar's real decision, because the status depends on its kind and rule. */
  private void publishAfter(Mongod own, Mongod source) {
    Decision decision =
        Reconciler.decide(snapshot(own).withSources(Map.of(SOURCE, source)), Policy.of("rs0"), NOW);
    published = Decision.lasting(decision.kind(), decision.reason());
  }

  private static Mongod sourceThatSees(MemberState pod) {
    Mongod.InSet view = mongod(FOLLOWING, MemberState.PRIMARY, pod);
    return Snapshots.inSet(0, FOLLOWING, view.peers());
  }

  private static Mongod.InSet mongod(List<Member> members, MemberState source, MemberState own) {
    OpTime applied = new OpTime(2, 1000, 1);
    return Snapshots.inSet(
        1,
        members,
        List.of(
            PeerView.of(0, source, source.readable(), applied),
            PeerView.of(1, own, own != MemberState.DOWN, applied)));
  }

  private List<PodInfo> pods() {
    return List.of(
        new PodInfo(
            "db-0",
            1,
            "Running",
            List.of(new PodInfo.Container("mongo", OptionalLong.empty(), 0, "")),
            published));
  }

  private Snapshot snapshot(Mongod own) {
    return new Snapshot(
        "db-0",
        new StatefulSetView.Known("shop", "db", 1, 0, false, true, AnnotationSpec.NONE),
        List.of(
            new Pod(
                "db-0",
                0,
                "uid",
                POD,
                Optional.of("10.0.0.1"),
                true,
                Optional.empty(),
                Optional.empty())),
        List.of(),
        new PersistedState.Initiated("1", "65aa", 1).withOldestVersion(7).with(join),
        new LeaseView.Free(),
        Map.of("db-0", own));
  }

  private SetStatus status(Mongod own) {
    Snapshot snapshot = snapshot(own);
    return Assessment.of(SET, snapshot, pods(), NOW, _ -> -1)
        .withMigration(
            MigrationStatus.of(
                snapshot, List.of(version), new RemedyCommands(new DirectoryTarget(), "shop")));
  }

  private String text(SetStatus status) {
    return String.join(
        "\n",
        SetTable.render(
            new StatusSnapshot(1, pods(), Map.of(), status, Optional.empty()),
            Colours.NONE,
            List.of()));
  }
}
