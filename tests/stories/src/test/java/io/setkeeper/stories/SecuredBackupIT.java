package io.setkeeper.stories;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import io.setkeeper.fixture.Connected;
import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.SandboxSetup.BackupsBy;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Backups of a real mongod as they are on a cluster: added by {@code modernize}, with a login and
 * TLS.
 */
@Needs({Need.MONGOD, Need.RESTIC})
@Tag("long")
class SecuredBackupIT {
  @RegisterExtension
  private final TestSet set = TestSet.inSandbox().secured().backups(BackupsBy.MODERNIZE).build();

  @Test
  void aSetWithALoginAndTlsIsRestoredAndItsPastIsRead() {
    assertThat(set.folder().resolve("modernize.log"))
        .content()
        .contains("keep a copy outside the cluster");
    String written = set.orders().add(7).toString();

    try (Connected past =
        Connected.of(set.clusterCli(), "at", written, "--timeout=3m", "--login")) {
      assertThat(Orders.of(past.client()).find()).containsExactly(new Document("_id", 7));
    }

    String said = set.cli().ok("restore", "--to", written, "--timeout=5m");
    try (MongoClient restored = set.connect(said.lines().toList().getLast())) {
      assertThat(Orders.of(restored).find()).containsExactly(new Document("_id", 7));
    }
  }
}
