package io.setkeeper.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.AccessFailure;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.backup.BackupLoss;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.status.overview.SetRow;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.status.view.Colours;
import io.setkeeper.status.view.SetTable;
import io.setkeeper.status.vitals.CertificateStatus;
import io.setkeeper.status.vitals.SetVitals;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What the page is told about a set. */
class SetDetailTest {
  @ParameterizedTest
  @ValueSource(ints = {3, 5, 50})
  void aHealthySetHasNoProblemAndItsZonesCauseNoStep(int members) {
    ObjectNode detail = PageState.orders(members).detail();

    assertThat(Json.text(detail, "next", "what")).isEqualTo("Nothing to do");
    assertThat(detail.path("problems").findValuesAsString("cause")).isEmpty();
    assertThat(detail.findValuesAsString("zone")).startsWith("eu-west-1a", "eu-west-1b");
  }

  @Test
  void aProblemOfAHealthySetRanksItsRowAndShowsNoPassword() {
    String event = "command \"mongosh -u root -p hunter2 --eval login('sesame')\" timed out";
    MadeUpSet set =
        PageState.orders(3)
            .with(StatusCode.CONTAINER_CANNOT_RUN.error("pod/orders-0", event, "Correct it"));

    assertThat(set.row().condition(MadeUpSet.NOW)).isEqualTo(SetRow.Condition.PROBLEM);
    assertThat(List.of(set.row().json(MadeUpSet.NOW), set.detail()))
        .allSatisfy(it ->
            assertThat(it.toString()).contains("timed out").doesNotContain("hunter2", "sesame"));
  }

  @Test
  void anUnsafeVersionIsAWarningWithTwoCommandsAndIsNamedInItsRow() {
    MadeUpSet set = PageState.orders(3).running("8.0.4");

    assertThat(set.detail().at("/warnings/0/cause").asString()).contains("CVE-2025-14847");
    assertThat(set.detail().at("/warnings/0").findValuesAsString("command"))
        .satisfiesExactly(
            it -> assertThat(it).matches("setkeeper upgrade --to [\\d.]+ statefulset/orders .*"),
            it -> assertThat(it).matches("kubectl annotate .*CVE-2025-14847,CVE-.*"));
    assertThat(Json.text(set.row().json(MadeUpSet.NOW), "reason")).contains("8.0.4 is vulnerable");
  }

  @Test
  void backupsThatNeverReportNeedAPersonOnceThePodsHaveRunForAWhile() {
    SetRow row = PageState.orders(3).with(Optional.of(BackupReport.NONE)).row();

    assertThat(row.condition(MadeUpSet.NOW.minusSeconds(3500))).isEqualTo(SetRow.Condition.HEALTHY);
    assertThat(row.condition(MadeUpSet.NOW)).isEqualTo(SetRow.Condition.BACKUPS);
  }

  @Test
  void lostBackupsAreAWarningWithTheirTimesAndTheCommandThatAcknowledgesThem() {
    BackupLoss loss =
        new BackupLoss(MadeUpSet.NOW, List.of("snapshots"), List.of(new Window(10, 20)), true);
    MadeUpSet set =
        PageState.orders(3).with(Optional.of(MadeUpPast.VERIFIED.withLoss(Optional.of(loss))));

    assertThat(set.row().condition(MadeUpSet.NOW)).isEqualTo(SetRow.Condition.BACKUPS);
    assertThat(set.detail().at("/warnings/0/cause").asString())
        .contains("disappeared", "1970-01-01T00:00:10Z", "No second repository has them");
    assertThat(set.detail().at("/warnings/0").findValuesAsString("command"))
        .anyMatch(it -> it.startsWith("setkeeper backup acknowledge"));
  }

  @Test
  void aLaggingStandbyIsAWarning() {
    MadeUpSet set = PageState.orders(3).withLaggingStandby();

    assertThat(set.row().condition(MadeUpSet.NOW)).isEqualTo(SetRow.Condition.WARNING);
    assertThat(set.detail().at("/warnings/0/cause").asString()).contains("600 s behind");
    assertThat(set.detail().path("problems")).isEmpty();
  }

  @Test
  void aLogLineLosesOnlyItsPassword() {
    assertThat(PageState.troubled().detail().toString())
        .contains("<b>seed</b> failed for mongodb://shop:***@orders/shop");
  }

  @Test
  void nobodySyncsFromAMemberThatIsDown() {
    ObjectNode detail = PageState.orders(3).with(1, MemberState.DOWN).detail();

    assertThat(detail.findValuesAsString("role")).containsExactly("secondary", "away", "secondary");
    assertThat(detail.findValuesAsString("syncSource")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "TLS failed, HANDSHAKE, the TLS handshake fails",
    "it rejects the credentials, WRONG_CREDENTIALS, authentication fails"
  })
  void aMemberThatCannotBeQueriedKeepsItsRoleAndNamesTheFailure(
      String why, AccessFailure access, String note) {
    JsonNode member = PageState.orders(3).withFailure(2, why, access).detail().at("/members/2");

    assertThat(member.path("role").asString()).isEqualTo("secondary");
    assertThat(member.path("notes")).map(JsonNode::asString).containsExactly(note);
  }

  @Test
  void aMemberThatIsBeingSeededIsNoProblemAndHidesNone() {
    MadeUpSet set = PageState.orders(5).seeding(4, "about 3 min left");

    assertThat(set.detail().findValuesAsString("state")).contains("seeding");
    assertThat(set.detail().findValues("notes").toString()).contains("about 3 min left");
    assertThat(set.detail().path("problems")).isEmpty();
    assertThat(set.with(3, MemberState.DOWN).detail().path("problems")).isNotEmpty();
  }

  @Test
  void whatStatusCallsAWarningIsAWarningOnThePage() {
    Diagnostic filling = StatusCode.DISK_FILLING.warning("the disk is 90% full", "Expand it");
    MadeUpSet set =
        PageState.orders(3)
            .with(new SetVitals(List.of(), CertificateStatus.UNKNOWN, List.of(filling)));

    assertThat(SetTable.render(set.row().state().orElseThrow(), Colours.NONE, List.of()))
        .contains("Warning: " + filling.cause());
    assertThat(set.detail().path("warnings").findValuesAsString("cause"))
        .containsExactly(filling.cause());
    assertThat(set.detail().path("problems")).isEmpty();
    assertThat(set.row().condition(MadeUpSet.NOW)).isEqualTo(SetRow.Condition.WARNING);
  }

  @Test
  void aSetThatIsScaledIsInProgressUnlessAnotherMemberFails() {
    MadeUpSet set = PageState.orders(5).scalingDown().with(4, MemberState.DOWN);

    assertThat(set.row().condition(MadeUpSet.NOW)).isEqualTo(SetRow.Condition.CHANGING);
    assertThat(set.detail().path("needsAttention").asBoolean()).isFalse();
    assertThat(set.detail().path("problems")).isEmpty();
    assertThat(set.with(0, MemberState.DOWN).row().condition(MadeUpSet.NOW))
        .isEqualTo(SetRow.Condition.UNHEALTHY);
  }

  @Test
  void theLackOfAPrimaryIsTheFirstProblem() {
    assertThat(
            PageState.orders(3)
                .with(1, MemberState.DOWN)
                .detail()
                .at("/problems/0/cause")
                .asString())
        .startsWith("Waiting for MongoDB to elect a primary")
        .contains("orders-1 is DOWN");
  }

  @Test
  void aMissingRepositoryGetsNoPromiseAndNoRecoveryWindow() {
    JsonNode backups =
        PageState.orders(3).with(Optional.of(MadeUpPast.UNREACHABLE)).detail().path("backups");

    assertThat(backups.at("/lines/0").asString()).startsWith("It is unknown whether");
    assertThat(backups.findValuesAsString("state")).containsExactly("unknown");
  }

  @Test
  void theRestoreCommandNamesTheSetButNotAPartOfAShardedCluster() {
    assertThat(PageState.orders(3).detail().at("/backups/restore/command").asString())
        .isEqualTo("setkeeper restore statefulset/orders -n shop --context prod");
    assertThat(PageState.orders(3).partOf("shop").detail().path("backups").has("restore"))
        .isFalse();
    assertThat(new MadeUpCluster().detail().at("/backups/restore/command").asString())
        .isEqualTo("setkeeper restore cluster/orders -n shop");
  }
}
