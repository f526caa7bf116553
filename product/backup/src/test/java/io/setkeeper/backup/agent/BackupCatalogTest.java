package io.setkeeper.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.setkeeper.core.backup.Retention;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.EarlierSet;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.history.RestoreRates;
import io.setkeeper.repository.history.Verification;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.repository.restic.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The report of a backup process. */
class BackupCatalogTest {
  private static final String SET = "6b06ee4c1e690628ad44c896";
  private static final RestoreTestResult RESTORE_TEST =
      new RestoreTestResult(Instant.ofEpochSecond(1_797_000_100L), Duration.ofSeconds(7), "");
  private Optional<BackupReport> reported = Optional.empty();
  private final BackupCatalog catalog = new BackupCatalog(report -> reported = report);

  private static OpTime at(int second) {
    return new OpTime(1, 1_797_000_000L + second, 1);
  }

  private static Backups archivedTo(int second) {
    return new Backups(
        List.of(new BaseBackup("copy", SET, at(0))),
        List.of(new OplogSegment("oplog", SET, at(0), at(second))),
        List.of(new Verification("proof", SET, RESTORE_TEST)));
  }

  @Test
  void aProcessWhoseMongodIsSilentLeavesTheReportAndTheCheckpointToItsSuccessor(
      @TempDir Path directory) throws InterruptedException {
    catalog.begin(archivedTo(60), Optional.of(SET));
    Optional<BackupReport> before = reported;

    new LossWatch(
            new ResticStore(new Repository(Map.of(), "shop/mongo", directory)),
            catalog,
            Retention.parse("14d"),
            () -> false,
            () -> false,
            (path, _) -> fail("It asked for " + path),
            () -> {},
            Instant::now,
            new ReentrantLock())
        .step();

    assertThat(reported).isEqualTo(before);
  }

  @Test
  void aLookAtARepositoryWithoutBackupsIsNoProgress() {
    catalog.begin(Backups.NONE, Optional.of(SET));
    Optional<BackupReport> before = reported;

    catalog.wasSeen(Instant.now().plusSeconds(60));

    assertThat(reported).isEqualTo(before);
  }

  @Test
  void aSaveThatTheFormerPodReplacesLeavesNoGap() {
    catalog.begin(archivedTo(60), Optional.of(SET));
    catalog.add(new OplogSegment("own", SET, at(60), at(120)));

    catalog.replace(List.of("oplog"), List.of(new OplogSegment("longer", SET, at(0), at(70))));

    assertThat(catalog.backups().ids()).doesNotContain("oplog");
    assertThat(catalog.state().windows())
        .containsExactly(new Window(at(0).seconds(), at(119).seconds()));
  }

  @Test
  void aProcessThatTakesOverReportsTheRestoreTestOfTheOneBefore() {
    catalog.begin(archivedTo(60), Optional.of(SET));

    assertThat(reported.map(it -> it.withSeen(Optional.empty())))
        .contains(
            new BackupReport(
                Instant.EPOCH,
                List.of(new Window(at(0).seconds(), at(59).seconds())),
                Optional.of(Instant.ofEpochSecond(at(0).seconds())),
                Optional.of(RESTORE_TEST),
                ""));
  }

  @Test
  void aProcessThatNoLongerMakesTheBackupsReportsNothing() {
    catalog.begin(archivedTo(10), Optional.of(SET));
    catalog.end();

    catalog.hasTrouble("the mongod was unlocked");

    assertThat(reported).isEmpty();
  }

  @Test
  void aFailedBaseBackupIsStillReportedAfterAnOutageOfTheArchive() {
    catalog.begin(archivedTo(10), Optional.of(SET));
    catalog.hasTrouble("the disk is full");

    catalog.hasArchiveTrouble("the repository is delayed");
    assertThat(catalog.state().trouble()).isEqualTo("the repository is delayed");
    catalog.hasArchiveTrouble("");

    assertThat(catalog.state().trouble()).isEqualTo("the disk is full");
  }

  @Test
  void anEarlierSetIsOfferedUntilAPersonHasDeletedItsBackups() {
    Window earlier = new Window(at(0).seconds(), at(59).seconds());
    Window present = new Window(at(100).seconds(), at(159).seconds());
    catalog.begin(archivedTo(60), Optional.of("new"));
    catalog.add(new BaseBackup("new-copy", "new", at(100)));
    catalog.add(new OplogSegment("new-oplog", "new", at(100), at(160)));

    catalog.refresh(catalog.backups(), catalog.backups());
    assertThat(reported.orElseThrow().earlier()).containsExactly(new EarlierSet(SET, earlier));
    assertThat(reported.orElseThrow().windows()).containsExactly(earlier, present);

    catalog.refresh(catalog.backups(), catalog.backups().only("new"));
    assertThat(reported.orElseThrow().earlier()).isEmpty();
    assertThat(reported.orElseThrow().windows()).containsExactly(present);
  }

  @Test
  void aListingNeitherDropsANewSegmentNorBringsBackAnUnusableBackup() {
    Backups before = archivedTo(60);
    BaseBackup unusable = new BaseBackup("unusable", SET, at(30));
    OplogSegment added = new OplogSegment("added", SET, at(60), at(70));
    catalog.begin(before, Optional.of(SET));
    catalog.discard(unusable);
    catalog.add(added);

    catalog.refresh(before, before.plus(unusable));

    assertThat(catalog.backups()).isEqualTo(before.plus(added));
  }

  @Test
  void noSetIsCalledEarlierWhileThePresentOneIsUnknown() {
    catalog.begin(archivedTo(60), Optional.empty());

    assertThat(reported.orElseThrow().earlier()).isEmpty();
  }

  @Test
  void aNewCopyEndsTheTrouble() {
    catalog.begin(archivedTo(10), Optional.of(SET));
    catalog.hasTrouble("the disk is full");
    assertThat(reported.map(BackupReport::trouble)).contains("the disk is full");

    catalog.add(new BaseBackup("next", SET, at(8)));

    assertThat(reported.map(BackupReport::trouble)).contains("");
  }

  @Test
  void retentionThatKeepsFailingIsReportedUntilItSucceeds(@TempDir Path directory)
      throws Exception {
    Repository unusable =
        new Repository(Map.of(), "shop/mongo", Files.createFile(directory.resolve("file")));
    RetentionTask retention =
        new RetentionTask(
            Retention.parse("1d"),
            (_, _) -> Retention.parse("1d"),
            ZoneOffset.UTC,
            new ResticStore(unusable),
            catalog,
            () -> false,
            () -> false,
            catalog::refresh,
            InstantSource.system());
    catalog.begin(archivedTo(60), Optional.of(SET));
    catalog.add(new OplogSegment("superseded", SET, at(0), at(30)));
    Instant later = RESTORE_TEST.ended().plus(Duration.ofHours(12));

    retention.afterCopy(SET, later);
    assertThat(faultsOnThePod()).isEmpty();

    retention.afterCopy(SET, later);
    assertThat(faultsOnThePod())
        .singleElement()
        .asString()
        .startsWith("old backups can't be deleted: the directory");

    catalog.remove(List.of("superseded"));
    retention.afterCopy(SET, later);
    assertThat(faultsOnThePod()).isEmpty();
  }

  @Test
  void anUnsavedListOfShardsIsStillReportedAfterANewBackup() {
    catalog.begin(archivedTo(60), Optional.of(SET));
    catalog.failed(BackupCatalog.Maintenance.TOPOLOGY, "a snapshot is unreadable");
    catalog.failed(BackupCatalog.Maintenance.TOPOLOGY, "a snapshot is unreadable");
    catalog.add(new BaseBackup("next", SET, at(8)));
    catalog.succeeded(BackupCatalog.Maintenance.RETENTION);

    assertThat(faultsOnThePod())
        .containsExactly(
            "the list of the cluster's shards is not up to date: a snapshot is unreadable");
  }

  private List<String> faultsOnThePod() {
    return BackupReport.parse(reported.orElseThrow().withAt(RESTORE_TEST.ended()).json())
        .orElseThrow()
        .maintenanceFaults();
  }

  @Test
  void withoutRestoreTestsAnOldFailureAndItsRatesAreNotReported() {
    RestoreTestResult failed =
        new RestoreTestResult(RESTORE_TEST.ended(), Duration.ZERO, "shop.orders differ");
    catalog.begin(
        new Backups(
            List.of(new BaseBackup("copy", SET, at(0), Optional.empty(), 1L << 30)),
            archivedTo(60).segments(),
            List.of(new Verification("proof", SET, failed, new RestoreRates(1 << 20, 1000)))),
        Optional.of(SET));
    assertThat(catalog.state().recovery().orElseThrow().isMeasured()).isTrue();

    catalog.hasRestoreTest(false);

    BackupReport onThePod = BackupReport.parse(catalog.state().json()).orElseThrow();
    assertThat(onThePod.isRestoreTestDisabled()).isTrue();
    assertThat(onThePod.restoreTest()).isEmpty();
    assertThat(ReportText.assurances(onThePod).getFirst()).contains("at assumed rates");
  }
}
