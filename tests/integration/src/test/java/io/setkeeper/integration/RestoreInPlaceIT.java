package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.SandboxSetup.BackupsBy;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code restore --in-place} in a sandbox. */
@Needs({Need.MONGOD, Need.RESTIC, Need.KUBECTL})
class RestoreInPlaceIT {
  @RegisterExtension
  private final TestSet set = TestSet.inSandbox().secured().backups(BackupsBy.MODERNIZE).build();

  private final Orders orders = set.orders().in("default");

  @Test
  void anAbortedRestoreLeavesNothingAndTheNextOneSwitchesToThePastAndBack() {
    String time = orders.add("wanted").toString();
    var _ = orders.add("accident");
    Cli setkeeper = set.cli();

    String[] restore = {"restore", "--in-place", "--to=" + time, "--yes", "--timeout=90s"};
    set.backups().awaitArchived(Instant.parse(time));
    assertThat(setkeeper.ok("backup", "list")).contains("can be restored");
    Cli elsewhere =
        setkeeper
            .bare()
            .with(
                Map.of("RESTIC_PASSWORD", set.secret("mongo-backup-password", "RESTIC_PASSWORD")));
    assertThat(elsewhere.ok("backup", "list", "--from=" + set.backups().repository()))
        .contains("mongo");

    setkeeper.killAt("Created the staging StatefulSet", restore);
    setkeeper.ok("restore", "--in-place", "--abort");
    TestSet.patiently("only the members' PVCs").until(() -> set.pvcs().size() == 3);

    setkeeper.ok(restore);
    assertThat(orders.ids()).containsExactly("wanted");
    assertThat(setkeeper.ok("status")).contains("--in-place --finish", "--in-place --back");

    assertThat(setkeeper.ok("restore", "--in-place", "--back", "--timeout=90s"))
        .doesNotContain("Restart your applications");
    assertThat(orders.ids()).containsExactlyInAnyOrder("wanted", "accident");

    assertThat(setkeeper.ok("restore", "--in-place", "--finish"))
        .contains("mongo-2-restored-")
        .doesNotContain("-previous-");
  }
}
