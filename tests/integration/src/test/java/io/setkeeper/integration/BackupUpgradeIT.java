package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.fixture.SandboxSetup.BackupsBy;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.time.Instant;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Backups through an upgrade. The former release must be 6.0 or later. */
@Needs({Need.MONGOD, Need.FORMER_MONGOD, Need.RESTIC})
@Tag("long")
class BackupUpgradeIT {
  @RegisterExtension
  private static final TestSet set =
      TestSet.inSandbox().mongod(Need.FORMER_MONGOD).modernized().backups(BackupsBy.UP).build();

  @Test
  void theSecondsBeforeAnUpgradeCanBeReadAfterIt() {
    MongoVersion former = InstalledVersion.of(Need.FORMER_MONGOD);
    Instant oldest = orderWithFeatures(former, new MongoVersion(former.major() - 1, 0), "oldest");
    Instant old = orderWithFeatures(former, former, "old");

    String to = "--to=" + (former.major() + 1) + ".0";
    assertThat(set.cli().ok("upgrade", to, "--mongod", Cli.MONGOD, "--dry-run"))
        .contains("--backup-first takes a new one");
    assertThat(set.cli().ok("upgrade", to, "--mongod", Cli.MONGOD, "--backup-first"))
        .containsSubsequence(
            "Requested a base backup",
            "The restore test found identical data",
            "Replacing the pods");

    assertThat(set.orders().idsAt(old)).containsExactlyInAnyOrder("oldest", "old");
    assertThat(set.refused("restore", "--to", oldest.toString()).out())
        .contains("--mongodb-image mongo:" + former);
    assertThat(set.orders().idsAt(oldest, "--mongodb-image", "mongo:" + former))
        .containsExactly("oldest");
    assertThat(set.backups().requestRestoreTest()).isEmpty();
  }

  /** Writes an order once there is a base backup with this featureCompatibilityVersion. */
  private static Instant orderWithFeatures(MongoVersion release, MongoVersion features, String id) {
    Document change = new Document("setFeatureCompatibilityVersion", features.toString());
    try (MongoClient client = set.connect()) {
      client
          .getDatabase("admin")
          .runCommand(release.isSince(7, 0) ? change.append("confirm", true) : change);
    }
    assertThat(set.backups().nextRestoreTest()).isEmpty();
    return set.orders().add(id);
  }
}
