package io.setkeeper.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.backup.agent.BaseBackupTrim;
import io.setkeeper.backup.disk.DiskSpace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks of the space before a base backup or a restore begins. */
class RestoreSpaceTest {
  private static final long MEGABYTE = 1024 * 1024;

  @TempDir private Path work = Path.of("");

  @Test
  void aCopyNeedsRoomForTheRemovalOfItsOplog() {
    DiskSpace space = new DiskSpace(work, OptionalLong.of(720 * MEGABYTE), false);

    BaseBackupTrim.checkSpace(space, work, 100 * MEGABYTE);
    assertThatThrownBy(() -> BaseBackupTrim.checkSpace(space, work, 101 * MEGABYTE))
        .hasMessageStartingWith("the backup needs 401 MB");
  }

  @Test
  void directoriesAreOnOneDiskIfTheyHaveOneDevice() throws IOException {
    assertThat(RestoreSpace.isOneDisk(work, Files.createDirectory(work.resolve("data")))).isTrue();
    assertThat(RestoreSpace.isOneDisk(work, Path.of("/dev"))).isFalse();
  }
}
