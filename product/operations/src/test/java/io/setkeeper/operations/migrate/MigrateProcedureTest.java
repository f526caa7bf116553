package io.setkeeper.operations.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.migration.Migration.Goal;
import io.setkeeper.core.state.Join.Phase;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.mongodb.ConnectedClient;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.testkit.FakeApi;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class MigrateProcedureTest {
  private static final ConnectedClient REPORTS = new ConnectedClient("10.0.0.7", "reports", 1);

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final FakeApi api = fixture.api();
  private final JoinedSet set = new JoinedSet(fixture.kube());
  private Instant now = Instant.EPOCH;

  private Instant tick() {
    now = now.plus(ConnectedClientCheck.DISCOVERY.dividedBy(2));
    return now;
  }

  private Operation operation(Goal goal, boolean skipsChecks) {
    MigrateRequest request = new MigrateRequest(goal, skipsChecks, skipsChecks);
    return new Operation(() ->
        new MigrateProcedure(set, fixture.patches(), " --context prod", this::tick, request, true));
  }

  private String run(Goal goal) {
    return ProcedureFixture.results(operation(goal, false)).toString();
  }

  private String runAnyway(Goal goal) {
    return ProcedureFixture.results(operation(goal, true)).toString();
  }

  private void policy(String peer) {
    fixture.create(
        Kind.NETWORK_POLICY,
        "shop",
        "db-join",
        "{'spec': {'podSelector': {'matchLabels': {'app': 'db'}}, 'ingress': [{'from': [%s]}]}}"
            .formatted(peer));
  }

  @Test
  void aSetOfOneSaysThatItsBaseBackupsEndWithTheTakeOver() {
    set.backups(Optional.empty());

    assertThat(operation(Goal.NEW_MEMBERS, true).plan().notes())
        .asString()
        .contains("BASE_BACKUPS_END");
  }

  @Test
  void aMigrationGoesBackAndForthAndLeavesNothingBehind() {
    set.oldClients.addAll(List.of(REPORTS, new ConnectedClient("127.0.0.1", "exporter", 1)));
    set.newClients.add(REPORTS);
    policy("{'podSelector': {'matchLabels': {'app': 'old'}}}");

    assertThat(run(Goal.NEW_MEMBERS)).containsSubsequence("ANNOUNCE", "TAKE_OVER", "TAKEN_OVER");
    assertThat(run(Goal.BACK)).contains("HANDED_BACK");
    assertThat(run(Goal.NEW_MEMBERS)).contains("TAKEN_OVER");
    assertThat(run(Goal.FINISH))
        .contains("STILL_CONNECTED{clients=[10.0.0.7 (reports)]", "FINISHED");

    assertThat(set.annotations()).containsOnlyKeys("team");
    assertThat(api.stored()).containsExactly(JoinedSet.REF.path());
  }

  @Test
  void eachStageSaysWhatTheSetToleratesAfterwardsAndAtItsEnd() {
    assertThat(run(Goal.NEW_MEMBERS))
        .containsSubsequence("AFTERWARDS{tolerance=", "ANNOUNCE", "TAKEN_OVER", "NOW{");
    assertThat(run(Goal.BACK)).containsSubsequence("IN_SOURCE", "HANDED_BACK", "NOW{");
    run(Goal.NEW_MEMBERS);
    assertThat(run(Goal.FINISH)).containsSubsequence("UNCHANGED", "FINISHED", "NOW{");
  }

  @Test
  void aClientThatDoesNotConnectToTheNewMembersIsNamedByItsPodAndStopsTheTakeOver() {
    fixture.create(Kind.POD, "legacy", "reports-1", "{'status': {'podIP': '10.0.0.7'}}");
    set.oldClients.add(REPORTS);

    assertThat(run(Goal.NEW_MEMBERS))
        .contains("Blocked[why=CLIENTS_WOULD_BREAK{clients=[pod legacy/reports-1 (reports)]");
    assertThat(set.phase()).isEqualTo(Phase.ANNOUNCE);
    assertThat(runAnyway(Goal.NEW_MEMBERS)).contains("CLIENTS_WOULD_BREAK", "TAKEN_OVER");
    assertThat(run(Goal.FINISH)).contains("Blocked[why=CLIENTS_WOULD_BREAK");
  }

  @Test
  void clientsThatCantBeListedStopTheTakeOverButNotTheWayBack() {
    set.listsClients = false;

    assertThat(run(Goal.NEW_MEMBERS)).contains("Blocked[why=CLIENTS_UNKNOWN");
    assertThat(runAnyway(Goal.NEW_MEMBERS)).contains("TAKEN_OVER");
    assertThat(run(Goal.BACK)).contains("CLIENTS_UNKNOWN", "HANDED_BACK");
  }

  @Test
  void nothingMovesUntilARestoreTestHasPassed() {
    set.backups(Optional.empty());
    assertThat(run(Goal.NEW_MEMBERS)).containsSubsequence("REQUESTING_BACKUP", "NO_RESTORE_TEST");

    set.backups(
        Optional.of(new RestoreTestResult(Instant.EPOCH, Duration.ZERO, "shop.orders differs")));
    assertThat(run(Goal.NEW_MEMBERS)).contains("Blocked[why=RESTORE_TEST_FAILED");
    assertThat(set.annotations())
        .containsKey(Annotations.BACKUP_REQUEST)
        .doesNotContainKey(Annotations.JOIN_PHASE);

    set.backups(Optional.of(new RestoreTestResult(Instant.EPOCH, Duration.ZERO, "")));
    assertThat(run(Goal.NEW_MEMBERS)).contains("TAKEN_OVER");
  }

  @Test
  void withoutRestoreTestsTheMigrationWaitsOnlyForARestorableBackup() {
    set.backups(Optional.empty());
    BackupReport untested =
        BackupReport.NONE.withCopied(Optional.of(Instant.EPOCH)).withIsRestoreTestDisabled(true);
    ObjectNode annotations = Json.with(set.pod, "metadata", "annotations");
    annotations.put(Annotations.BACKUP_REPORT, untested.json());
    assertThat(run(Goal.NEW_MEMBERS))
        .contains("NOT_RESTORABLE")
        .doesNotContain("REQUESTING_BACKUP");

    annotations.put(
        Annotations.BACKUP_REPORT, untested.withWindows(List.of(new Window(0, 9))).json());
    assertThat(run(Goal.NEW_MEMBERS)).contains("TAKEN_OVER");
  }

  @Test
  void aDryRunListsStepsAndClientsAndChangesNothing() {
    set.backups(Optional.empty());
    set.oldClients.add(REPORTS);
    Map<String, String> before = set.annotations();

    try (Operation operation = operation(Goal.NEW_MEMBERS, false)) {
      assertThat(operation.plan().toString())
          .contains("ANNOUNCE", "TAKE_OVER", "NO_RESTORE_TEST", "(reports)");
    }
    assertThat(set.annotations()).isEqualTo(before);
  }

  @Test
  void missingTagsAndTheAgeOfResumeTokensAreNamedBeforeEachStepForward() {
    set.oldTags = Map.of("use", "reports", "podName", "old-0");

    assertThat(run(Goal.NEW_MEMBERS))
        .containsSubsequence("RESUME_TOKENS", "TAGS_MISSING{tags=[{use=reports}]}", "ANNOUNCE");
    assertThat(run(Goal.FINISH)).containsSubsequence("TAGS_MISSING", "REMOVE_SOURCE");
  }

  @Test
  void aCommandStopsWhenAnotherOneGoesBack() {
    set.oldClients.add(REPORTS);
    try (Operation first = operation(Goal.NEW_MEMBERS, false)) {
      assertThat(Stream.generate(first::step).limit(3).toList().toString())
          .contains("CHECKING_CLIENTS");
      assertThat(run(Goal.BACK)).contains("HANDED_BACK");

      assertThat(first.step().toString()).contains("TAKEN_BACK");
    }
  }

  @Test
  void aPolicyThatMayAdmitClientsIsKept() {
    policy("{'ipBlock': {'cidr': '192.0.2.0/24'}}");

    assertThat(run(Goal.NEW_MEMBERS) + run(Goal.FINISH)).contains("POLICY_KEPT");
    assertThat(api.stored()).anyMatch(it -> it.endsWith("/db-join"));
  }

  @Test
  void aHelmReleaseIsStoppedWithItsArbiterBeforeOnlyItsOwnPvcsAreDeleted() {
    fixture.create(
        Kind.STATEFUL_SET,
        "legacy",
        "old",
        """
        {'metadata': {'annotations': {'meta.helm.sh/release-name': 'mongodb'}},
         'spec': {'volumeClaimTemplates': [{'metadata': {'name': 'datadir'}}]}}
        """);
    fixture.create(
        Kind.STATEFUL_SET,
        "legacy",
        "old-arbiter",
        "{'metadata': {'annotations': {'meta.helm.sh/release-name': 'mongodb'}}}");
    fixture.create(Kind.PERSISTENT_VOLUME_CLAIM, "legacy", "datadir-old-0", "{}");
    fixture.create(Kind.PERSISTENT_VOLUME_CLAIM, "legacy", "datadir-old-new-0", "{}");

    assertThat(run(Goal.NEW_MEMBERS) + run(Goal.FINISH))
        .containsSubsequence(
            "COPY_SECRETS",
            "workloads=statefulset/old statefulset/old-arbiter",
            "UNINSTALL{helmOptions= --kube-context prod, release=mongodb",
            "DELETE_PVCS{claims=pvc/datadir-old-0,");
  }

  @Test
  void aSourceThatTheUserMayNotReadGetsTheGeneralSteps() {
    api.forbidding("GET /apis/apps/v1/namespaces/legacy/statefulsets/old", "forbidden");

    assertThat(run(Goal.NEW_MEMBERS) + run(Goal.FINISH)).contains("STOP_MACHINES");
  }

  @Test
  void aSetkeeperSourceMustStillBePaused() {
    fixture.create(
        Kind.STATEFUL_SET,
        "legacy",
        "old",
        "{'spec': {'template': {'spec': {'containers': [{'name': 'a', 'image': 'setkeeper/keeper:1'}]}}}}");

    assertThat(run(Goal.NEW_MEMBERS)).contains("SOURCE_NOT_PAUSED").doesNotContain("ANNOUNCE");
  }
}
