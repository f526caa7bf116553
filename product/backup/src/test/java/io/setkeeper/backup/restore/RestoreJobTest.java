package io.setkeeper.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.report.ReplicaSetLineage;
import io.setkeeper.repository.report.ReportText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RestoreJobTest {
  @TempDir private Path directory = Path.of("");
  private String complete = "";

  @Test
  void aPartOfAClusterHasItsHostInAnotherVariable() {
    assertThat(
            new BackupSettings(Map.of(BackupSettings.RESTORE_PART_AS, "a-0.a:27017")).restoreAs())
        .hasToString("a-0.a:27017");
  }

  @Test
  void aMongodThatCouldNotOpenTheFilesFailsTheRestoreBeforeItBegins() {
    BackupSettings settings =
        new BackupSettings(
            Map.of(
                "HOSTNAME",
                "mongo-0",
                BackupSettings.RESTORE_AS,
                "mongo-0.mongo:27017",
                BackupSettings.DATA,
                directory.toString(),
                RestoreProtocol.FILE_OPTIONS,
                "--directoryperdb="));

    assertThatThrownBy(new RestoreJob(settings, directory, _ -> {})::run)
        .hasMessageContaining("with the option --directoryperdb. Remove it");
  }

  @Test
  void aNewVolumeOfARestoredSetStaysEmpty() throws Exception {
    Path data = directory.resolve("data");
    List<String> said = new ArrayList<>();

    new RestoreJob(
            new BackupSettings(
                Map.of(
                    "HOSTNAME",
                    "mongo-0",
                    BackupSettings.RESTORE_AS,
                    "mongo-0.mongo.shop.svc.cluster.local:27017",
                    BackupSettings.DATA,
                    data.toString(),
                    BackupSettings.RECORDED,
                    "initiated")),
            directory,
            said::add)
        .run();

    assertThat(said).containsExactly("The replica set was restored before");
    assertThat(data).isEmptyDirectory();
  }

  /** Runs the job in a pod. The settings name no repository. */
  private List<String> run(String pod, String id, String record) throws InterruptedException {
    Map<String, String> variables =
        new HashMap<>(
            Map.of(
                "HOSTNAME",
                pod,
                BackupSettings.RESTORE_AS,
                "mongo-0.mongo:27017",
                BackupSettings.DATA,
                directory.toString(),
                BackupSettings.RECORDED,
                record));
    variables.put(BackupSettings.COMPLETE, complete);
    if (!id.isEmpty()) {
      variables.put(RestoreProtocol.HOSTS, "mongo-0.mongo:27017,mongo-1.mongo:27017");
      variables.put(RestoreProtocol.ID, id);
    }
    List<String> said = new ArrayList<>();
    new RestoreJob(new BackupSettings(variables), directory, said::add).run();
    return said;
  }

  @ParameterizedTest
  @CsvSource({"mongo-0, ''", "mongo-1, ''", "mongo-1, initiated"})
  void dataFromElsewhereFailsTheRestoreAndStays(String pod, String record) throws Exception {
    List<String> files = List.of("WiredTiger", "setkeeper-restore", "setkeeper-restore-earlier");
    for (String file : files) {
      Files.writeString(directory.resolve(file), "old");
    }

    assertThatThrownBy(() -> run(pod, "ours", record))
        .hasMessageStartingWith(RestoreProtocol.OTHER_DATA)
        .hasMessageEndingWith(directory.resolve("setkeeper-restore-ours").toString());

    assertThat(directory.toFile().list()).containsExactlyInAnyOrderElementsOf(files);
  }

  @Test
  void aRestoredPodStartsAgainWithoutTheRepository() throws Exception {
    Files.createDirectory(directory.resolve("lost+found"));
    var _ = run("mongo-1", "ours", "");
    Files.writeString(directory.resolve("WiredTiger"), "new");

    assertThat(run("mongo-1", "ours", ""))
        .containsExactly("The volume has the data of the restored set");
    assertThat(run("mongo-0", "ours", ""))
        .containsExactly("The volume has the data of this restore");
  }

  @Test
  void aMemberOfACompleteSetStartsWithoutTheFileOfItsRestore() throws Exception {
    Files.writeString(directory.resolve("WiredTiger"), "copied from the others");
    complete = "complete";

    assertThat(run("mongo-1", "ours", "initiated"))
        .containsExactly("The volume has the data of the restored set");
    assertThat(run("mongo-0", "ours", "initiated"))
        .containsExactly("The replica set was restored before");
  }

  @Test
  void aFailedAttemptLeavesTheVolumeToTheSameRestore() {
    assertThatThrownBy(() -> run("mongo-0", "ours", "")).hasMessageContaining(BackupSettings.OF);

    assertThat(directory.toFile().list())
        .containsExactlyInAnyOrder("setkeeper-restore", "setkeeper-restore-ours");
  }

  @Test
  void aSetThatAnEarlierVersionHasRestoredStillStarts() throws Exception {
    Files.writeString(directory.resolve("WiredTiger"), "restored");

    assertThat(run("mongo-0", "", "")).containsExactly("The volume has its data already");
  }

  @Test
  void thePodDoesNotTakeAYoungSuccessorForTheLatestSecond() {
    Backups backups = Backups.NONE;
    for (long at : List.of(1000L, 2000L)) {
      OpTime copied = new OpTime(1, at, 1);
      backups =
          backups
              .plus(new BaseBackup("c" + at, "s" + at, copied))
              .plus(new OplogSegment("o" + at, "s" + at, copied, new OpTime(1, at + 61, 1)));
    }
    Backups both = backups;
    ReportText text = new ReportText(Instant.ofEpochSecond(3000), ZoneOffset.UTC);

    assertThatThrownBy(() -> LatestTime.whichSet(new BackupSettings(Map.of()), both, text))
        .hasMessageStartingWith(ReplicaSetLineage.UNCLEAR)
        .hasMessageContainingAll("--to 'today 00:17:40 UTC'", "--to 'today 00:34:20 UTC'");
  }

  @Test
  void aMemberThatJoinsACompleteSetStartsAgainUnderANewStatefulSet() throws Exception {
    complete = "complete";
    var _ = run("mongo-3", "ours", "initiated");
    Files.writeString(directory.resolve("WiredTiger"), "copied from the others");
    complete = "";

    assertThat(run("mongo-3", "ours", "initiated"))
        .containsExactly("The volume has the data of the restored set");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "complete"})
  void aFurtherMemberThatCannotFinishItsRestoreStartsEmpty(String state) throws Exception {
    complete = state;
    for (String file : List.of("WiredTiger", "setkeeper-restore", "setkeeper-restore-ours")) {
      Files.writeString(directory.resolve(file), "");
    }

    assertThat(run("mongo-1", "ours", "initiated").getLast())
        .startsWith(RestoreProtocol.INITIAL_SYNC);
    assertThat(directory.toFile().list()).containsExactly("setkeeper-restore-ours");
  }
}
