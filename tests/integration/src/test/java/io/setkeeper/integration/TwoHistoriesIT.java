package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Backups;
import io.setkeeper.fixture.Connected;
import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.SandboxSetup.BackupsBy;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.time.Instant;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/** A StatefulSet whose two replica sets cover the same time, after a switch and its undoing. */
@Tag("long")
@Needs({Need.MONGOD, Need.RESTIC, Need.KUBECTL})
class TwoHistoriesIT {
  @RegisterExtension
  private static final TestSet set = TestSet.inSandbox().backups(BackupsBy.MODERNIZE).build();

  private final Cli setkeeper = set.cli();
  private final Orders orders = set.orders().in("default");

  @Test
  void aTimeAtWhichThePreviousDataWasNotInServiceNeedsItsId() {
    Instant time = orders.add("wanted");
    var _ = orders.add("accident");
    setkeeper.ok("restore", "--in-place", "--to=" + time, "--yes");
    set.backups().awaitArchived(Backups.thisSecond());
    Instant restored = orders.add("on the restored set");
    set.backups().awaitArchived(restored);
    setkeeper.ok("restore", "--in-place", "--back");
    set.backups().awaitArchived(Backups.thisSecond());

    assertThat(orders.idsAt(restored)).containsExactlyInAnyOrder("wanted", "on the restored set");

    JsonNode unclear = set.backups().report().path("unclear");
    String switching = "@" + unclear.path(unclear.size() - 1).path("to").asLong();
    Run refused = setkeeper.run("at", switching);
    assertThat(refused.exitCode()).as(refused.all()).isEqualTo(2);
    assertThat(refused.all()).containsPattern("replica set \\w{24} or \\w{24}");
    String choice =
        Pattern.compile(switching + "/\\w{24}")
            .matcher(refused.all())
            .results()
            .findFirst()
            .orElseThrow()
            .group();
    try (Connected past = Connected.of(setkeeper, "at", choice)) {
      assertThat(Orders.of(past.client()).distinct("_id", String.class))
          .containsExactlyInAnyOrder("wanted", "accident");
    }
  }
}
