package io.setkeeper.stories;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A sandbox that gets its backups after it was created. */
@Needs({Need.MONGOD, Need.RESTIC})
@Tag("long")
class LaterBackupIT {
  @RegisterExtension private final TestSet set = TestSet.inSandbox().build();

  @Test
  void theRecipeGetsBackupsWithTheDataThatItHad() {
    var _ = set.orders().add("before");
    assertThat(set.refused("backup", "now").out()).contains("statefulset/mongo has no backups");

    set.cli().up("--backup=" + set.backups().repository(), "--backup-every=1m", "--backup-keep=7d");
    set.backups().awaitArchived(Instant.EPOCH);

    assertThat(set.cli().ok("up", "--detach", "--backup=" + set.backups().repository()))
        .as("the same folder without the other options changes nothing")
        .doesNotContain("Replacing", "is backed up into");
    assertThat(set.cli().ok("backup", "now")).contains("The restore test found identical data");
    assertThat(set.orders().idsAt(set.orders().add("after")))
        .containsExactlyInAnyOrder("before", "after");
  }
}
