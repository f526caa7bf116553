package io.setkeeper.operations.storage.rescue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.EarlierSet;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.operations.storage.resize.Scaling;
import io.setkeeper.remote.cluster.DirectoryDownload;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.status.BackupStatus;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The rescue of the volume of db-2, in a set of three whose members have written until 900. */
class VolumeRescueTest {
  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final FakeSet set = new FakeSet(fixture, "db", 3).withPvcs("10Gi");
  private final ObjectNode pod = set.pod(2).deepCopy();
  private final Map<String, Long> oplogStarts =
      new HashMap<>(Map.of("db-0", 700L, "db-1", 800L, "db-2", 100L));
  @TempDir private Path volume = Path.of("");
  @TempDir private Path directory = Path.of("");

  private VolumeRescue rescue(boolean discards) {
    return new VolumeRescue(
        fixture.kube(), "shop", true, RescueOptions.savingTo(directory, discards));
  }

  private static List<StepReason.Code> codes(List<StepReason> reasons) {
    return reasons.stream().map(StepReason::code).toList();
  }

  private List<StepReason.Code> obstaclesToSaving() {
    return codes(rescue(false).save(List.of(pod)).obstacles());
  }

  @Test
  void theCopyIsPrivateAndIgnoredByGit() throws IOException {
    RolledBackPod.run(pod, "mongo", volume);

    assertThat(codes(rescue(false).save(List.of(pod)).notes())).containsExactly(RescueReason.SAVED);

    Path file = RolledBackPod.saved(directory, "db-2");
    Path saved = directory.resolve("setkeeper-saved");
    assertThat(file).hasContent(RolledBackPod.DOCUMENT);
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertThat(Files.getPosixFilePermissions(saved))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    assertThat(saved.resolve(".gitignore")).hasContent("*");
  }

  @Test
  void filesThatNoSidecarHasReportedAreFoundAndSaved() throws IOException {
    RolledBackPod.run(pod, "mongo", volume);
    Json.with(pod, "metadata", "annotations").remove(Annotations.ROLLBACKS);
    ObjectNode mongod = Json.with(pod, "spec").putArray("containers").addObject();
    mongod.put("name", "mongo").put("image", "mongo");
    mongod.putArray("command").add("mongod").add("--replSet=db").add("--dbpath=" + volume);

    assertThat(codes(search().notes())).containsExactly(RescueReason.SAVED);
    assertThat(
            directory
                .resolve("setkeeper-saved/db-2-rollback-" + Json.uid(pod))
                .resolve(RolledBackPod.FILE))
        .hasContent(RolledBackPod.DOCUMENT);

    FileTree.delete(volume.resolve("rollback"));
    assertThat(search().obstacles()).isEmpty();
    assertThat(codes(search().notes())).containsExactly(RescueReason.NOT_SEARCHED);

    Files.createFile(volume.resolve("WiredTiger"));
    assertThat(search()).isEqualTo(VolumeRescue.Findings.NONE);
  }

  private VolumeRescue.Findings search() {
    return new VolumeRescue(
            DirectoryDownload.local(), true, RescueOptions.savingTo(directory, false))
        .save(List.of(pod));
  }

  @Test
  void aPlanWritesNothing() {
    RolledBackPod.run(pod, "mongo", volume);

    assertThat(codes(rescue(false).plan(List.of(pod)).notes()))
        .containsExactly(RescueReason.WILL_SAVE);
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void theBackupContainerGivesTheFilesOfACrashingMongod() {
    RolledBackPod.run(pod, "backup", volume);

    assertThat(obstaclesToSaving()).isEmpty();
    assertThat(RolledBackPod.saved(directory, "db-2")).exists();
  }

  @Test
  void anEarlierCopyCountsAfterThePodHasStopped() {
    RolledBackPod.run(pod, "mongo", volume);
    assertThat(obstaclesToSaving()).isEmpty();
    RolledBackPod.report(pod, volume);

    assertThat(obstaclesToSaving()).isEmpty();
  }

  @Test
  void aMissingDirectoryIsEmptyOnlyBesideTheDataFiles() throws IOException {
    RolledBackPod.run(pod, "mongo", volume);
    FileTree.delete(volume.resolve("rollback"));
    assertThat(obstaclesToSaving()).containsExactly(RescueReason.NOT_SAVED);

    Files.createFile(volume.resolve("WiredTiger"));
    assertThat(obstaclesToSaving()).isEmpty();
  }

  @Test
  void aFileWithAnUnexpectedNameLeavesNoPartialCopy() throws IOException {
    RolledBackPod.run(pod, "mongo", volume);
    Files.createFile(volume.resolve("rollback/z $(z)"));

    assertThat(obstaclesToSaving()).containsExactly(RescueReason.NOT_SAVED);
    assertThat(directory.resolve("setkeeper-saved").toFile().list()).containsOnly(".gitignore");
  }

  @Test
  void aTruncatedDownloadIsNoCopy() throws Exception {
    RolledBackPod.run(pod, "mongo", volume);
    DirectoryDownload.Exec local = DirectoryDownload.local().exec();
    DirectoryDownload.Exec losingOutput =
        (at, container, timeout, out, command) ->
            command[0].equals("cat")
                ? Optional.empty()
                : local.run(at, container, timeout, out, command);

    assertThat(
            RollbackFiles.of(pod)
                .orElseThrow()
                .download(new DirectoryDownload(losingOutput), new SaveDirectory(directory)))
        .hasValueSatisfying(it -> assertThat(it).contains("incomplete"));
  }

  @Test
  void anUnusableDirectoryIsAnObstacle() throws IOException {
    RolledBackPod.run(pod, "mongo", volume);
    directory = Files.createFile(directory.resolve("file"));

    assertThat(obstaclesToSaving()).containsExactly(RescueReason.NOT_WRITTEN);
  }

  @Test
  void anApiServerThatRunsNoCommandIsAnObstacle() {
    RolledBackPod.run(pod, "mongo", volume);
    RescueOptions options = RescueOptions.savingTo(directory, false);

    assertThat(
            codes(
                new VolumeRescue(fixture.kube(), "shop", false, options)
                    .save(List.of(pod))
                    .obstacles()))
        .containsExactly(RescueReason.NOT_SAVED);
  }

  @Test
  void aScaleDownThatDeletesPvcsSavesTheFilesOrIsRefused() {
    RolledBackPod.report(set.pod(2), volume);
    assertThat(scaleDown(false)).isEmpty();

    Json.with(set.statefulSet, "spec", "persistentVolumeClaimRetentionPolicy")
        .put("whenScaled", "Delete");
    assertThatThrownBy(() -> scaleDown(false))
        .hasMessageContainingAll("5 inserts", "--discard-unsaved");
    assertThat(scaleDown(true)).singleElement().asString().contains("5 inserts");
  }

  private List<String> scaleDown(boolean discards) {
    return Scaling.of(fixture.kube(), Ref.to(Kind.STATEFUL_SET, "shop", "db"), 2)
        .rescue(
            it -> fixture.target(it, InstantSource.system()),
            RescueOptions.savingTo(directory, discards),
            false);
  }

  private static BackupReport reportUntil(long second) {
    return BackupReport.NONE.withWindows(List.of(new Window(50, second)));
  }

  private ObservedSet archivedUntil(long second, boolean hasStopped) {
    List<Member> members =
        IntStream.range(0, 3).mapToObj(it -> Member.voter(it, FakeSet.host(it))).toList();
    List<PeerView> peers =
        IntStream.range(0, 3)
            .mapToObj(it -> PeerView.of(it, MemberState.SECONDARY, true, new OpTime(1, 900, 1)))
            .toList();
    Map<String, Mongod> mongods = new HashMap<>();
    oplogStarts
        .keySet()
        .forEach(it ->
            mongods.put(
                it, FakeSet.mongod(it.charAt(3) - '0', MemberState.SECONDARY, members, peers)));
    ObservedSet seen =
        set.read(
            FakeSet.NO_MEMBERS
                .withPods(
                    IntStream.range(0, 3)
                        .mapToObj(it -> FakeSet.pod(it, "uid-" + it, FakeSet.host(it)))
                        .toList())
                .withMongods(mongods));
    BackupStatus backup =
        new BackupStatus(reportUntil(second), "")
            .withWarnings(
                hasStopped
                    ? List.of(StatusCode.OPLOG_ARCHIVING_STOPPED.warning("", ""))
                    : List.of());
    return new ObservedSet(
        seen.statefulSet(),
        "mongo",
        seen.snapshot(),
        seen.status().withBackup(Optional.of(backup)),
        seen.podObjects());
  }

  private UnarchivedOplog.Starts starts() {
    return it -> Optional.ofNullable(oplogStarts.get(it.name())).map(at -> new OpTime(1, at, 1));
  }

  private List<StepReason> lostWith(String... pods) {
    return rescue(false).unarchived(archivedUntil(500, true), List.of(pods), starts()).obstacles();
  }

  @Test
  void theLastMemberWithTheArchivesEndWaitsUntilAnotherCanContinueIt() {
    VolumeRescue rescue = rescue(true);

    assertThat(rescue.before(archivedUntil(699, false), "db-2", starts()))
        .contains(
            new StepResult.Waiting(
                RescueReason.ARCHIVING.with(List.of("db-2"), Instant.ofEpochSecond(699))));
    assertThat(rescue.before(archivedUntil(700, false), "db-2", starts())).isEmpty();
  }

  @Test
  void aStoppedArchiveKeepsTheVolumeUntilTheUserDiscardsIt() {
    ObservedSet seen = archivedUntil(500, true);
    StepReason loss = RescueReason.UNARCHIVED.with(List.of("db-2"), Instant.ofEpochSecond(500));
    assertThat(lostWith("db-2")).containsExactly(loss);
    assertThat(rescue(false).before(seen, "db-2", starts())).contains(new StepResult.Waiting(loss));

    VolumeRescue discarding = rescue(true);
    assertThat(discarding.before(seen, "db-2", starts())).asString().contains("DISCARDED");
    assertThat(discarding.before(seen, "db-2", starts())).isEmpty();
  }

  @Test
  void maintenanceLeavesThatDecisionToAPerson() {
    VolumeRescue unattended =
        new VolumeRescue(fixture.kube(), "shop", true, RescueOptions.UNATTENDED);

    assertThat(
            codes(
                unattended
                    .unarchived(archivedUntil(500, true), List.of("db-2"), starts())
                    .obstacles()))
        .containsExactly(RescueReason.UNATTENDED_OPLOG);
  }

  @Test
  void entriesThatAnotherMemberKeepsAreNoLoss() {
    oplogStarts.put("db-0", 200L);

    assertThat(lostWith("db-2")).isEmpty();
    assertThat(lostWith("db-0", "db-1", "db-2")).hasSize(1);
  }

  @Test
  void anArchiveThatNoMemberCanContinueLosesNothingMore() {
    oplogStarts.put("db-2", 600L);

    assertThat(lostWith("db-2")).isEmpty();
  }

  @Test
  void aMemberThatDoesNotAnswerStaysReplaceable() {
    oplogStarts.remove("db-2");

    assertThat(rescue(false).before(archivedUntil(500, true), "db-2", starts())).isEmpty();
  }

  private List<StepReason.Code> lostWithSpare(BackupReport atSwitch, BackupReport now) {
    return codes(rescue(false).ofSpare(spare(atSwitch, now)).obstacles());
  }

  private List<SpareVolume> spare(BackupReport atSwitch, BackupReport now) {
    ObjectNode pvc =
        Json.parse(
            "{\"metadata\": {\"name\": \"data-db-2\", \"creationTimestamp\": \"1970-01-01T00:15:00Z\"}}");
    Json.with(Json.with(pod, "spec").putArray("volumes").addObject(), "persistentVolumeClaim")
        .put("claimName", "data-db-2");
    Json.with(pod, "metadata", "annotations").put(Annotations.BACKUP_REPORT, atSwitch.json());
    JsonNode recorded = SpareVolume.recorded(pvc, List.of(pod), Instant.ofEpochSecond(880));
    Json.with(pod, "metadata", "annotations").put(Annotations.BACKUP_REPORT, now.json());
    SpareVolume spare =
        new SpareVolume(
            "db-2", Fields.strings(recorded, "metadata", "annotations"), pvc, List.of(pod));
    return List.of(spare);
  }

  @Test
  void aSpareVolumeNeedsTheCopyThatTheSwitchHasSaved() {
    RolledBackPod.run(pod, "mongo", volume);
    assertThat(lostWithSpare(BackupReport.NONE, BackupReport.NONE))
        .containsExactly(RescueReason.SPARE_NOT_SAVED);

    assertThat(obstaclesToSaving()).isEmpty();
    assertThat(lostWithSpare(BackupReport.NONE, BackupReport.NONE)).isEmpty();
  }

  private static BackupReport earlierUntil(long second) {
    return BackupReport.NONE.withEarlier(List.of(new EarlierSet("old", new Window(50, second))));
  }

  @Test
  void aStoppedSetsVolumeHasUnarchivedWritesOnlyIfTheArchiveHasNotContinued() {
    Json.with(pod, "status").putArray("conditions");

    assertThat(lostWithSpare(reportUntil(500), BackupReport.NONE))
        .containsExactly(RescueReason.SPARE_UNARCHIVED);
    assertThat(lostWithSpare(reportUntil(500), earlierUntil(510))).isEmpty();
    assertThat(lostWithSpare(reportUntil(850), BackupReport.NONE)).isEmpty();
  }

  @Test
  void theArchiveOfARunningSetMustHaveReachedTheSwitch() {
    Json.with(pod, "status")
        .putArray("conditions")
        .addObject()
        .put("type", "Ready")
        .put("status", "True");

    assertThat(lostWithSpare(reportUntil(800), earlierUntil(870))).isEmpty();
    assertThat(lostWithSpare(reportUntil(800), earlierUntil(800)))
        .containsExactly(RescueReason.SPARE_UNARCHIVED);

    List<SpareVolume> unreported = spare(reportUntil(800), BackupReport.NONE);
    assertThat(rescue(false).beforeSpare(unreported)).containsInstanceOf(StepResult.Waiting.class);
    assertThat(rescue(true).beforeSpare(unreported)).isEmpty();
    assertThat(rescue(false).beforeSpare(spare(reportUntil(800), earlierUntil(870)))).isEmpty();
  }
}
