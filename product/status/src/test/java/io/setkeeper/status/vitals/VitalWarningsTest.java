package io.setkeeper.status.vitals;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.vitals.DiskUse;
import io.setkeeper.core.vitals.OplogWindow;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.problem.DirectoryTarget;
import io.setkeeper.status.problem.RemedyCommands;
import io.setkeeper.status.view.Changes;
import io.setkeeper.status.view.Colours;
import io.setkeeper.status.view.SetTable;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class VitalWarningsTest {
  private static final long GIB = 1L << 30;
  private static final Instant NOW = Instant.parse("2027-01-10T12:00:00Z");

  private final ObjectNode statefulSet = Meta.create("apps/v1", "StatefulSet", "shop", "db");
  private Optional<Duration> untilFull = Optional.empty();
  private Optional<OplogWindow> oplog = Optional.empty();
  private boolean isSandbox;

  /** A set whose one member has a PVC of 100 GiB. */
  private StatusSnapshot snapshot(long usedGib, long totalGib) {
    List<MemberVitals> members =
        List.of(
            new MemberVitals(
                "db-0",
                Optional.of(new DiskUse(usedGib * GIB, totalGib * GIB)),
                untilFull,
                Optional.of(new MemberVitals.Volume("data", 100 * GIB)),
                oplog,
                Optional.empty()));
    RemedyCommands commands = new RemedyCommands(new DirectoryTarget(isSandbox), "shop");
    return StatusSnapshot.blank("db")
        .with(
            new SetVitals(
                members,
                CertificateStatus.UNKNOWN,
                new VitalWarnings(statefulSet, members, commands).all(NOW)));
  }

  private String text(long usedGib, long totalGib) {
    return SetTable.render(snapshot(usedGib, totalGib), Colours.NONE, List.of()).stream()
        .skip(1)
        .collect(Collectors.joining("\n"));
  }

  @Test
  void aNearlyFullVolumeGetsTheCommandThatDoublesIt() {
    assertThat(snapshot(84, 100).warnings()).isEmpty();
    assertThat(snapshot(99, 100).warnings())
        .containsExactly("the disk of db-0 is 99% full, with 1.0 GiB free");
    assertThat(text(99, 100)).contains("setkeeper resize statefulset/db --storage 200Gi --state");
  }

  @Test
  void aVolumeThatFillsQuicklyIsReportedWhileHalfEmpty() {
    untilFull = Optional.of(Duration.ofDays(20));
    assertThat(text(50, 100)).isEmpty();
    untilFull = Optional.of(Duration.ofHours(30));
    assertThat(text(50, 100)).contains("will be full in about 30h");
  }

  @Test
  void aSharedDiskIsReportedLikeItsAlertAndIsNotExpanded() {
    assertThat(text(1600, 2000)).isEmpty();
    assertThat(text(1800, 2000)).contains("shares its disk").doesNotContain("setkeeper resize");
  }

  @Test
  void aLaptopIsReportedOnlyWhenNoSpaceIsLeft() {
    isSandbox = true;
    assertThat(text(499, 500)).isEmpty();
    assertThat(text(500, 500)).contains("Free space on this machine");
  }

  @Test
  void anOplogIsShortOnlyOnceItLosesEntries() {
    oplog = Optional.of(new OplogWindow(Duration.ofHours(4), GIB / 2, GIB, Duration.ZERO));
    assertThat(text(10, 100)).isEmpty();
    oplog = Optional.of(new OplogWindow(Duration.ofHours(4), GIB, GIB, Duration.ofDays(1)));
    assertThat(text(10, 100)).isEmpty();
    oplog = Optional.of(new OplogWindow(Duration.ofHours(4), GIB, GIB, Duration.ZERO));
    assertThat(text(10, 100))
        .contains("covers only 4h", "statefulset/db oplog.setkeeper.io/size=6Gi");
    assertThat(text(98, 100)).contains("size=2Gi");
    assertThat(text(99, 100)).contains("no room for a larger oplog");
  }

  @Test
  void aDeclaredOplogSizeIsReportedUntilEveryMemberHasIt() {
    oplog = Optional.of(new OplogWindow(Duration.ofDays(1), GIB, GIB, Duration.ZERO));
    ObjectNode annotations = Json.with(statefulSet, "metadata", "annotations");
    annotations.put(Annotations.OPLOG_SIZE, "40Gi");
    assertThat(text(10, 100)).contains("does not have a size of 40 GiB", "not paused");
    assertThat(text(70, 100)).contains("too little free space");
    annotations.put(Annotations.OPLOG_SIZE, "40GB");
    assertThat(text(10, 100)).contains("is not a size");
    annotations.put(Annotations.OPLOG_SIZE, "1Gi");
    assertThat(text(10, 100)).isEmpty();
  }

  @Test
  void scheduledMaintenanceMustRunAndSucceed() {
    ObjectNode annotations =
        Json.with(statefulSet, "metadata", "annotations")
            .put(MaintenanceAnnotations.SCHEDULE, "@hourly");
    assertThat(text(10, 100)).contains("has not run yet");
    Json.with(statefulSet, "metadata").put("creationTimestamp", NOW.minusSeconds(60).toString());
    assertThat(text(10, 100)).isEmpty();
    annotations.put(MaintenanceAnnotations.LAST_RUN, "2027-01-10T07:00:00Z");
    assertThat(text(10, 100)).contains("has not run for 5h", "kubectl get cronjobs");
    annotations
        .put(MaintenanceAnnotations.LAST_RUN, NOW.toString())
        .put(MaintenanceAnnotations.FAILURE, "quota");
    assertThat(text(10, 100)).contains("failed: quota", "setkeeper maintain statefulset/db");
  }

  @Test
  void maintenanceThatWasJustAddedToAnOldSetIsNotOverdue() {
    Json.with(statefulSet, "metadata", "annotations")
        .put(MaintenanceAnnotations.SCHEDULE, "@hourly");
    ObjectNode apply =
        Json.with(statefulSet, "metadata")
            .putArray("managedFields")
            .addObject()
            .put("time", NOW.toString());
    assertThat(text(10, 100)).contains("has not run yet");
    Json.with(apply, "fieldsV1", "f:metadata", "f:annotations")
        .putObject("f:" + MaintenanceAnnotations.SCHEDULE);
    assertThat(text(10, 100)).isEmpty();
  }

  @Test
  void aWatchReportsAWarningOnceAndNoMereMeasurement() {
    assertThat(Changes.between(snapshot(80, 100), snapshot(90, 100))).hasSize(2);
    assertThat(Changes.between(snapshot(90, 100), snapshot(91, 100))).isEmpty();
    assertThat(SetVitals.withoutMeasurements(snapshot(10, 100).json()))
        .isEqualTo(SetVitals.withoutMeasurements(snapshot(11, 100).json()));
  }

  @Test
  void aLargerOplogThatIsDeclaredIsNotAdvisedAgain() {
    oplog = Optional.of(new OplogWindow(Duration.ofHours(4), GIB, GIB, Duration.ZERO));
    Json.with(statefulSet, "metadata", "annotations").put(Annotations.OPLOG_SIZE, "6Gi");
    assertThat(text(10, 100)).contains("does not have a size of 6").doesNotContain("enlarge it");

    oplog = Optional.of(new OplogWindow(Duration.ofHours(4), 6 * GIB, 6 * GIB, Duration.ZERO));
    assertThat(text(10, 100)).contains("size=36Gi");
  }
}
