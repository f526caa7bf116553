package io.setkeeper.stories;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A sandbox that gets its backups after it was created. */
@Needs({Need.MONGOD, Need.RESTIC})
@Tag("long")
class LaterBackupIT {
  @TempDir private Path folder = Path.of("");

  @Test
  void theRecipeGetsBackupsWithTheDataThatItHad() throws IOException {
    BackedUpSet set = BackedUpSet.in(folder);
    try {
      set.setkeeper().ok("up", "--detach", "--timeout=180", "--mongod=" + Cli.MONGOD);
      var _ = set.order("before");
      Run refused = set.setkeeper().run("backup", "now");
      assertThat(refused.exitCode()).as(refused.out()).isEqualTo(2);
      assertThat(refused.out()).contains("statefulset/mongo has no backups");

      set.up(Cli.MONGOD, "--backup-keep=7d");

      assertThat(set.setkeeper().ok("up", "--detach", "--backup=" + set.repository()))
          .as("the same folder without the other options changes nothing")
          .doesNotContain("Replacing", "is backed up into");
      assertThat(set.setkeeper().ok("backup", "now"))
          .contains("The restore test found identical data");
      assertThat(set.ordersAt(set.order("after"))).containsExactlyInAnyOrder("before", "after");
    } finally {
      set.down();
    }
  }
}
