package io.setkeeper.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.backup.task.AbortedException;
import io.setkeeper.repository.BackupSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.LongAccumulator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class SpaceWatchTest {
  @TempDir private Path work = Path.of("");

  @Test
  void workThatReachesThePodsLimitIsEnded() throws IOException {
    DiskSpace space = new DiskSpace(work, OptionalLong.of(360L * 1024 * 1024), false);
    SpaceWatch watch = new SpaceWatch(space, "the proof", List.of(work), false);
    Files.write(work.resolve("file"), new byte[10 * 1024 * 1024]);

    assertThatThrownBy(() -> watch.during(new CountDownLatch(1)::await))
        .isInstanceOf(AbortedException.class)
        .hasMessageStartingWith("the proof was stopped")
        .hasMessageContaining("ephemeral-storage limit or sizeLimit of 360 MB");
  }

  @Test
  void aRestoreThatIsStoppedByALimitNamesTheWayAroundItAndThatWayWorks() throws Exception {
    DiskSpace space = new DiskSpace(work, OptionalLong.of(1), true);
    BackupSettings usual = new BackupSettings(Map.of(BackupSettings.DATA, work.toString()));
    BackupSettings anyway =
        new BackupSettings(
            Map.of(BackupSettings.DATA, work.toString(), BackupSettings.ANYWAY, "true"));
    CountDownLatch checked = new CountDownLatch(1);

    assertThatThrownBy(() -> SpaceWatch.ofRestore(space, usual, work).during(checked::await))
        .isInstanceOf(AbortedException.class)
        .hasMessageContaining("SETKEEPER_RESTORE_ANYWAY=true in its environment");
    SpaceWatch.ofRestore(space, anyway, work).during(checked::await, checked::countDown);
  }

  @Test
  void filesThatAreGoneAtTheEndCountForThePeakThatMustFitOnAVolume() throws Exception {
    Path old = Files.write(work.resolve("old"), new byte[10 * 1024 * 1024]);
    LongAccumulator peak = new LongAccumulator(Math::max, 0);
    CountDownLatch measured = new CountDownLatch(1);

    SpaceWatch.of("the proof")
        .during(
            () -> {
              measured.await();
              assertThat(old.toFile().delete()).isTrue();
            },
            () -> {
              peak.accumulate(DiskSpace.used(work));
              measured.countDown();
            });

    assertThat(RestoreSpace.obstacle(0, peak.get(), 42L * 1024 * 1024)).isEmpty();
    assertThat(RestoreSpace.obstacle(0, peak.get(), 41L * 1024 * 1024).orElseThrow())
        .contains("needs 42 MB", "volume has 41 MB");
  }
}
