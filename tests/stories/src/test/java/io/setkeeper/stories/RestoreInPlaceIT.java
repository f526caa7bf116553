package io.setkeeper.stories;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.SandboxSetup.BackupsBy;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code restore --in-place} in a sandbox. */
@Needs({Need.MONGOD, Need.RESTIC, Need.KUBECTL})
@Tag("long")
class RestoreInPlaceIT {
  @RegisterExtension
  private final TestSet set = TestSet.inSandbox().secured().backups(BackupsBy.MODERNIZE).build();

  private final Orders orders = set.orders().in("default");

  @Test
  void theSetSwitchesToThePastAndBack() {

    String time = orders.add("wanted").toString();
    var _ = orders.add("accident");
    Cli setkeeper = set.cli();

    setkeeper.ok("restore", "--in-place", "--to=" + time, "--yes", "--timeout=90s");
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
