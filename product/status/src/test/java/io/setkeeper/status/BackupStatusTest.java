package io.setkeeper.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.RecoveryTime;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.report.ReportText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupStatusTest {
  @Test
  void aSetOutsideAShardedClusterCanBeRestored() {
    assertThat(sentence("--quiet", false))
        .startsWith("rs0 can be restored to any point in time since today 00:01:00 UTC.");
  }

  @ParameterizedTest
  @CsvSource({"--shardsvr, false", "--configsvr, false", "--quiet, true"})
  void aSetWithARoleInItsFlagsOrInItsDataIsBackedUpButCannotBeRestored(
      String flag, boolean inData) {
    assertThat(sentence(flag, inData))
        .isEqualTo(
            "rs0 belongs to a sharded cluster, so it can't be restored alone (docs/concepts/backups.md#shards). It is backed up since today 00:01:00 UTC. No restore test yet: it runs after the second base backup. Backup problem: the disk is full.");
  }

  private static String sentence(String flag, boolean shardedData) {
    Instant now = Instant.ofEpochSecond(120);
    BackupReport report =
        new BackupReport(
            now,
            List.of(new Window(60, 120)),
            Optional.empty(),
            Optional.empty(),
            "the disk is full");
    String spec =
        """
        {"containers": [{"name": "m", "command": ["mongod", "--replSet", "rs0", "%s"]}]}
        """
            .formatted(flag);
    MongoVersion version = new MongoVersion(8, 0);
    return BackupStatus.of(
            "rs0",
            report,
            new PodTemplate(Json.parse(spec), ConfigMaps.NONE),
            Optional.of(new Compatibility(version, version, false, shardedData)),
            new ReportText(now, ZoneOffset.UTC))
        .sentence();
  }

  @Test
  void aCloudIdentityIsNamedBesideTheRestoreTest() {
    BackupStatus status = new BackupStatus(BackupReport.newest(Stream.empty()), "identical.");

    assertThat(status.withNeedsAccount(false).lines()).containsExactly("identical.");
    assertThat(status.withNeedsAccount(true).lines())
        .hasSize(2)
        .last()
        .asString()
        .contains("--into", "--service-account");
    assertThat(
            StatusJson.of(
                    SetStatus.unknown("rs0").withBackup(Optional.of(status.withNeedsAccount(true))))
                .at("/backup/restoreNeedsAccount")
                .asBoolean(false))
        .isTrue();
  }

  @ParameterizedTest
  @CsvSource({"70, the base backup alone takes 1 h 10 min", "20, replaying the oplog takes 1 h"})
  void aMissedRecoveryTimeIsExplained(long base, String why) {
    RecoveryTime time =
        new RecoveryTime(
            Duration.ofMinutes(80),
            Duration.ofMinutes(base),
            Optional.of(Duration.ofHours(1)),
            true);
    BackupReport report =
        BackupReport.NONE.withWindows(List.of(new Window(0, 1))).withRecovery(Optional.of(time));

    assertThat(new BackupStatus(report, "").lines())
        .contains("A restore would take about 1 h 20 min (target: 1 h).");
    assertThat(
            new BackupFaults(report, List.of(), 3, Instant.EPOCH).warnings("").getFirst().cause())
        .contains(why);
  }

  @ParameterizedTest
  @CsvSource({
    "true, gone, It is unknown whether",
    "true, '', rs0 can be",
    "false, full, rs0 can be"
  })
  void onlyFailingBackupsWhoseRepositoryIsUnreachableGetNoPromise(
      boolean isUnreachable, String trouble, String beginning) {
    BackupReport sent =
        BackupReport.NONE
            .withWindows(List.of(new Window(0, 1)))
            .withTrouble(trouble)
            .withIsUnreachable(isUnreachable);
    BackupReport report = BackupReport.parse(sent.json()).orElseThrow();

    assertThat(BackupStatus.sentence("rs0", report, new ReportText(Instant.EPOCH, ZoneOffset.UTC)))
        .startsWith(beginning);
  }

  @Test
  void aRestoreWithACloudIdentityNamesItsNamespace() {
    BackupStatus status = new BackupStatus(BackupReport.NONE, "");

    assertThat(status.restoreOptions()).isEmpty();
    assertThat(
            status.withNeedsAccount(true).withTrustedNamespace(Optional.of("r")).restoreOptions())
        .isEqualTo(" --into r");
  }
}
