package io.setkeeper.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.setkeeper.backup.disk.SnapshotFiles;
import io.setkeeper.core.backup.SnapshotAnswer;
import io.setkeeper.core.backup.SnapshotRequest;
import io.setkeeper.core.backup.SnapshotRequest.Step;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.OpTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotMethodTest {
  private final List<Step> asked = new CopyOnWriteArrayList<>();

  private Function<SnapshotRequest, SnapshotAnswer> sidecar(SnapshotAnswer answer) {
    return request -> {
      asked.add(request.step());
      return answer;
    };
  }

  @Test
  void aSnapshotThatIsNotCutWhenTheLockEndsIsVoid() throws InterruptedException {
    SnapshotSteps steps = new SnapshotSteps(sidecar(SnapshotAnswer.waiting("not cut")), "a");

    assertThat(steps.await(Step.CUT, List.of("class"), () -> asked.size() < 2)).isFalse();
    assertThat(asked).hasSize(2);
  }

  @Test
  void aRemovalIsRepeatedOnlyIfThatCanHelp() {
    assertThat(new SnapshotSteps(sidecar(SnapshotAnswer.troubled("away")), "a").remove()).isFalse();
    assertThat(new SnapshotSteps(sidecar(SnapshotAnswer.failed("no right")), "a").remove())
        .isTrue();
  }

  @ParameterizedTest
  @CsvSource({"pod/shop-snapshot, 3", "volumesnapshot/shop-snapshot, 1", "pod/shop-2, 1"})
  void onlyAnEvictedPodGetsTwoFurtherSnapshots(String deleted, int rounds) {
    SnapshotMethod copy =
        new SnapshotMethod(Optional.of("class"), sidecar(SnapshotAnswer.deleted(deleted)));

    assertThatThrownBy(() -> copy.untilNotEvicted(steps -> steps.await(Step.FINISH, List.of())))
        .isInstanceOf(SnapshotFailure.class);

    assertThat(asked).hasSize(rounds);
  }

  @Test
  void aNewProcessDeletesWhatAKilledOneHasLeft() throws InterruptedException {
    SnapshotMethod copy = new SnapshotMethod(Optional.of("class"), sidecar(SnapshotAnswer.DONE));
    Thread sweep =
        Thread.startVirtualThread(
            new FutureTask<>(() -> {
              copy.sweep();
              return "";
            }));
    try {
      await().until(() -> asked.equals(List.of(Step.REMOVE)));
    } finally {
      sweep.interrupt();
      sweep.join();
    }
  }

  @Test
  void theJobGetsItsMomentFromItsArguments() {
    OpTime at = new OpTime(3, 1_800_000_000, 7);
    for (Optional<MongoVersion> features :
        List.of(MongoVersion.parse("8.0"), Optional.<MongoVersion>empty())) {
      SnapshotJob job = new SnapshotJob("6b06", at, features, 100L << 30);

      assertThat(SnapshotJob.of(job.arguments())).contains(job);
    }
  }

  @Test
  void theJobSavesTheFilesThatACopyHas(@TempDir Path data) throws IOException {
    Files.createDirectories(data.resolve("journal"));
    Files.createFile(data.resolve("mongod.lock"));
    Files.createFile(data.resolve("collection-1.wt"));

    Path files = SnapshotFiles.gather(data);

    assertThat(files.toFile().list()).containsExactly("collection-1.wt");
    assertThat(data.resolve("collection-1.wt")).doesNotExist();
  }

  @Test
  void theMembersJournalTakesNoRoomFromTheRestoreTest(@TempDir Path data) throws IOException {
    Files.createFile(Files.createDirectories(data.resolve("journal")).resolve("WiredTigerLog.1"));

    var _ = SnapshotFiles.gather(data);

    assertThat(data.resolve("journal")).doesNotExist();
  }

  @Test
  void aLargerVolumeThatIsPendingOrRefusedIsRequestedAgainWithTheSnapshotsSize()
      throws InterruptedException {
    for (SnapshotAnswer larger :
        List.of(SnapshotAnswer.waiting("pending"), SnapshotAnswer.failed("exceeded quota"))) {
      List<String> sizes = new ArrayList<>();
      SnapshotSteps steps =
          new SnapshotSteps(
              request -> {
                sizes.add(request.arguments().getFirst());
                return sizes.getLast().equals("0") ? SnapshotAnswer.DONE : larger;
              },
              "a");

      steps.start(4096, List.of("snapshot"), () -> !sizes.isEmpty());

      assertThat(sizes).containsExactly("4096", "0");
    }
  }
}
