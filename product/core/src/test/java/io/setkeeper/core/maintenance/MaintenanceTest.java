package io.setkeeper.core.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.DataFault;
import io.setkeeper.core.maintenance.MaintenanceState.Certificate;
import io.setkeeper.core.maintenance.MaintenanceState.Health;
import io.setkeeper.core.maintenance.MaintenanceState.RebuildStage;
import io.setkeeper.core.maintenance.MaintenanceState.Replica;
import io.setkeeper.core.maintenance.MaintenanceState.ReplicaSet;
import io.setkeeper.core.maintenance.MaintenanceState.Server;
import io.setkeeper.core.maintenance.MaintenanceState.Volume;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.quorum.SinglePoint;
import io.setkeeper.core.vitals.DiskUse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The cases that the simulation of three years does not reach. */
class MaintenanceTest {
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
  private static final long GI = 1L << 30;
  private static final MaintenancePolicy ALL =
      new MaintenancePolicy(
          OptionalLong.of(100 * GI), Duration.ofMinutes(1), true, true, Duration.ofMinutes(12));

  @Test
  void theBackdatingOfAShortCertificateIsNotPartOfItsLife() {
    assertThat(ALL.renewalTime(minutes(-60), minutes(12))).isEqualTo(minutes(8));
  }

  @Test
  void aCertificateThatEndsWithItsCaIsAnnouncedAndNotRenewed() {
    Instant end = NOW.plus(Duration.ofDays(200));

    assertThat(
            decide(
                new Certificate(
                    "db", false, minutes(-99), minutes(-1), end, Optional.of(end), List.of()),
                true))
        .containsExactly(MaintenanceReason.CA_EXPIRES.with(end));
  }

  @Test
  void serversWithAnExpiredCertificateRestartInAnUnhealthySetIfTheSidecarsDoNotLoadTheNewOne() {
    assertThat(decide(renewed(minutes(-1), minutes(-9)), false))
        .containsExactly(MaintenanceReason.LOADING.with());
    assertThat(decide(renewed(minutes(-4), minutes(-9)), false))
        .extracting(StepReason::code)
        .containsExactly(MaintenanceReason.RESTART_TO_LOAD, MaintenanceReason.RESTART_TO_LOAD);
  }

  @Test
  void serversWithAValidOldCertificateRestartLateAndOneAtATimeInAHealthySet() {
    StepReason restart = MaintenanceReason.RESTART_TO_LOAD.with("db-1", minutes(99));

    assertThat(decide(renewed(minutes(-30), minutes(99)), true)).isEmpty();
    assertThat(decide(renewed(minutes(-61), minutes(99)), true)).containsExactly(restart);
    assertThat(decide(renewed(minutes(-61), minutes(99)), false))
        .containsExactly(MaintenanceReason.NOT_STEADY.with(restart));
  }

  @Test
  void aCrashForLackOfSpaceExpandsTheVolumeUnlessItMayPrecedeTheLastExpansion() {
    assertThat(
            decide(
                ALL,
                false,
                member(0, Health.DISK_FULL, volume(10, Optional.empty(), minutes(-99)))))
        .containsExactly(
            MaintenanceReason.EXPAND.with(
                "data", new StorageSize(10 * GI), new StorageSize(15 * GI), 100L));
    assertThat(
            decide(
                ALL, false, member(0, Health.DISK_FULL, volume(15, Optional.empty(), minutes(-5)))))
        .isEmpty();
  }

  @Test
  void aFullFileSystemThatDoesNotFollowItsPvcIsNotExpanded() {
    assertThat(decide(ALL, true, using(0, 10, new DiskUse(99 * GI, 100 * GI)))).isEmpty();
    assertThat(decide(ALL, true, using(0, 15, new DiskUse(10 * GI, 10 * GI)))).isEmpty();
  }

  @Test
  void aSmallerVolumeWithEnoughSpaceKeepsItsSize() {
    assertThat(
            decide(
                ALL,
                true,
                using(0, 50, new DiskUse(5 * GI, 50 * GI)),
                using(1, 10, new DiskUse(5 * GI, 10 * GI))))
        .isEmpty();
  }

  @Test
  void aFileSystemThatExpandsOnlyOfflineRestartsOneMemberOfAHealthySetOrACrashedOne() {
    Volume pending =
        new Volume(
            "data",
            15 * GI,
            10 * GI,
            Optional.empty(),
            Optional.of(minutes(-20)),
            Optional.of(minutes(-10)));
    Replica first = member(0, Health.SERVING, pending);

    assertThat(decide(ALL, true, first, member(1, Health.SERVING, pending)))
        .containsExactly(MaintenanceReason.RESTART_TO_EXPAND.with("db-0"));
    assertThat(decide(ALL, false, first, member(1, Health.DISK_FULL, pending)))
        .containsExactly(MaintenanceReason.RESTART_TO_EXPAND.with("db-1"));
  }

  @Test
  void theDefaultPolicyNeitherExpandsNorRebuilds() {
    Replica damaged =
        new Replica(
            1,
            "db-1",
            Health.SILENT,
            Optional.of(new DataFault("db-1", "uid", DataFault.Kind.DAMAGED, "damaged")),
            Optional.empty(),
            RebuildStage.NONE,
            Optional.empty(),
            Optional.empty());

    assertThat(
            decide(
                MaintenancePolicy.DEFAULT,
                false,
                using(0, 10, new DiskUse(9 * GI, 10 * GI)),
                damaged))
        .containsExactly(MaintenanceReason.REBUILD_DISABLED.with("db-1", "damaged"));
  }

  @Test
  void aVolumeWithRollbackFilesOfAnyAgeIsLeftToAPerson() {
    assertThat(decide(ALL, false, damagedAfterRollback(RebuildStage.NONE)))
        .containsExactly(MaintenanceReason.ROLLBACK_FILES.with("db-1", "damaged"));
    assertThat(decide(ALL, false, damagedAfterRollback(RebuildStage.BEGUN)))
        .containsExactly(MaintenanceReason.ROLLED_BACK.with("db-1"));
  }

  private static Replica damagedAfterRollback(RebuildStage stage) {
    return new Replica(
        1,
        "db-1",
        Health.SILENT,
        Optional.of(new DataFault("db-1", "uid", DataFault.Kind.DAMAGED, "damaged")),
        Optional.empty(),
        stage,
        Optional.empty(),
        Optional.of(minutes(-365 * 24 * 60)));
  }

  @Test
  void aMemberThatFallsSilentDuringItsRebuildKeepsItsVolumeAndFailsTheRun() {
    Replica silent =
        new Replica(
            1,
            "db-1",
            Health.SILENT,
            Optional.empty(),
            Optional.empty(),
            RebuildStage.BEGUN,
            Optional.of(minutes(-61)),
            Optional.empty());

    assertThat(decide(ALL, false, silent))
        .containsExactly(
            MaintenanceReason.NO_EVIDENCE.with("db-1"),
            MaintenanceReason.REBUILD_STALLED.with("db-1"));
  }

  @Test
  void aFastImportExpandsAVolumeInProportionToItsData() {
    assertThat(duringImport(8))
        .containsExactly(
            MaintenanceReason.EXPAND.with(
                "data", new StorageSize(10 * GI), new StorageSize(30 * GI), 80L));
    assertThat(duringImport(2)).isEmpty();
  }

  @Test
  void aCrowdedSetIsSpreadOnlyWithTheOptInAndOnlyWhileItIsSteady() {
    StepReason spread = MaintenanceReason.SPREAD.with("node", "a", 2, 3);

    assertThat(crowded(true, true, false))
        .containsExactly(new MaintenanceTask.Spread("db", spread));
    assertThat(crowded(true, false, false))
        .containsExactly(warning(MaintenanceReason.NOT_STEADY.with(spread)));
    assertThat(crowded(false, true, false))
        .containsExactly(warning(MaintenanceReason.SPREAD_DISABLED.with("node", "a", 2, 3)));
  }

  @Test
  void anAutomaticMoveIsContinuedAlthoughItMakesTheSetUnsteady() {
    assertThat(crowded(false, false, true))
        .containsExactly(new MaintenanceTask.Spread("db", MaintenanceReason.RESUME_SPREAD.with()));
  }

  private static MaintenanceTask warning(StepReason why) {
    return new MaintenanceTask.Report("db", MaintenanceTask.Level.WARNING, why);
  }

  private static List<MaintenanceTask> crowded(boolean optsIn, boolean isSteady, boolean isMoving) {
    SinglePoint node =
        new SinglePoint(SinglePoint.Kind.NODE, "a", List.of("db-1", "db-2"), 3, false, 2);
    ReplicaSet set =
        new ReplicaSet(
            "db",
            new MaintenancePolicy(
                OptionalLong.empty(), Duration.ZERO, false, optsIn, Duration.ZERO),
            false,
            Optional.empty(),
            0,
            List.of(),
            new MaintenanceState.Crowding(Optional.of(node), isMoving));
    return Maintenance.decide(new MaintenanceState(Optional.empty(), List.of(set), isSteady), NOW)
        .stream()
        .filter(it -> it.why().code() != MaintenanceReason.EXPANSION_DISABLED)
        .toList();
  }

  private static List<StepReason> duringImport(int gibibytes) {
    MaintenancePolicy policy =
        new MaintenancePolicy(
            ALL.maxStorage(), Duration.ofHours(6), false, false, ALL.certificateLifetime());
    List<Replica> members = List.of(using(0, 10, new DiskUse(gibibytes * GI, 10 * GI)));
    return decide(
        new MaintenanceState(
            Optional.empty(),
            List.of(
                new ReplicaSet(
                    "db", policy, false, Optional.empty(), 24L * gibibytes * GI, members)),
            true));
  }

  private static Instant minutes(int fromNow) {
    return NOW.plus(Duration.ofMinutes(fromNow));
  }

  private static Certificate renewed(Instant issued, Instant servedUntil) {
    return new Certificate(
        "db",
        false,
        issued,
        minutes(900),
        minutes(999),
        Optional.of(Instant.MAX),
        List.of(new Server("db-0", servedUntil), new Server("db-1", servedUntil)));
  }

  private static Volume volume(int gibibytes, Optional<DiskUse> use, Instant expandedAt) {
    return new Volume(
        "data", gibibytes * GI, gibibytes * GI, use, Optional.of(expandedAt), Optional.empty());
  }

  private static Replica using(int ordinal, int gibibytes, DiskUse use) {
    return member(ordinal, Health.SERVING, volume(gibibytes, Optional.of(use), Instant.EPOCH));
  }

  private static Replica member(int ordinal, Health health, Volume volume) {
    return new Replica(
        ordinal,
        "db-" + ordinal,
        health,
        Optional.empty(),
        Optional.of(volume),
        RebuildStage.NONE,
        Optional.empty(),
        Optional.empty());
  }

  private static List<StepReason> decide(Certificate certificate, boolean isSteady) {
    return decide(new MaintenanceState(Optional.of(certificate), List.of(), isSteady));
  }

  private static List<StepReason> decide(
      MaintenancePolicy policy, boolean isSteady, Replica... replicas) {
    return decide(
        new MaintenanceState(
            Optional.empty(),
            List.of(new ReplicaSet("db", policy, false, Optional.empty(), 0, List.of(replicas))),
            isSteady));
  }

  private static List<StepReason> decide(MaintenanceState state) {
    return Maintenance.decide(state, NOW).stream()
        .filter(it ->
            !(it instanceof MaintenanceTask.Report report
                && report.level() == MaintenanceTask.Level.INFO))
        .map(MaintenanceTask::why)
        .toList();
  }
}
