package io.setkeeper.glusterfs.gluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class MountTableTest {
  private static final MountTable TABLE =
      MountTable.parse(
          """
          27 1 8:1 / / rw,relatime shared:1 master:2 - ext4 /dev/sda1 rw,errors=remount-ro
          45 27 0:40 / /mnt rw,noatime - fuse.glusterfs 10.0.0.1:/data rw,user_id=0,allow_other
          46 45 0:41 / /mnt ro,relatime - tmpfs setkeeper-cover ro,size=4k
          48 27 0:43 / /with\\040space rw - tmpfs none rw

          not a mount
          """);

  @Test
  void theLastMountAtAPathIsTheVisibleOne() {
    assertThat(TABLE.at("/mnt"))
        .contains(new MountTable.Mount("/mnt", "tmpfs", "setkeeper-cover", true));
  }

  @Test
  void optionalFieldsAndEscapedCharactersAreRead() {
    assertThat(TABLE.at("/")).contains(new MountTable.Mount("/", "ext4", "/dev/sda1", false));
    assertThat(TABLE.at("/with space")).isPresent();
  }

  @Test
  void whereNothingIsMountedNothingIsFound() {
    assertThat(TABLE.at("/mn")).isEmpty();
  }

  @Test
  void aMountKnowsItsVolume() {
    MountTable.Mount mount =
        new MountTable.Mount("/mnt", "fuse.glusterfs", "10.0.0.1:vol_a", false);
    assertThat(mount.isVolume("vol_a")).isTrue();
    assertThat(mount.isVolume("a")).isFalse();
  }

  /** These are unmounted when a sandbox ends. */
  @Test
  void onlyVolumesInsideADirectoryAreBelowIt() {
    MountTable table =
        MountTable.parse(
            """
            45 27 0:40 / /box/data rw - fuse.glusterfs 10.0.0.1:a rw
            46 27 0:41 / /box/tmp rw - tmpfs none rw
            47 27 0:42 / /box-2/data rw - fuse.glusterfs 10.0.0.1:b rw
            """);

    assertThat(table.volumesBelow(Path.of("/box"))).containsExactly(Path.of("/box/data"));
  }
}
