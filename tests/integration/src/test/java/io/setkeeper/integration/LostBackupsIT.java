package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.fixture.SandboxSetup.BackupsBy;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/** Every snapshot is deleted from the repository of a running set. */
@Needs({Need.MONGOD, Need.RESTIC})
@Tag("long")
class LostBackupsIT {
  @RegisterExtension private final TestSet set = TestSet.inSandbox().backups(BackupsBy.UP).build();

  @Test
  void theLossIsReportedThroughARestartUntilItIsAcknowledgedAndBackupsContinue()
      throws IOException {
    set.cli().ok("backup", "now");
    Instant lost = set.orders().add("before");
    set.backups().awaitArchived(lost);
    try (Stream<Path> snapshots = Files.list(set.backups().repository().resolve("snapshots"))) {
      for (Path snapshot : snapshots.toList()) {
        Files.deleteIfExists(snapshot);
      }
    }

    await().atMost(Duration.ofMinutes(5)).until(() -> set.backups().report().has("loss"));
    JsonNode loss =
        set.backups()
            .await(it -> it.at("/restorable/from").asLong(0) > lost.getEpochSecond())
            .path("loss");
    assertThat(loss.at("/times/0/to").asLong()).isGreaterThanOrEqualTo(lost.getEpochSecond());
    assertThat(set.cli().run("status").out())
        .contains("have disappeared", "setkeeper backup acknowledge statefulset/mongo");
    assertThat(set.client().v1().events().list().getItems())
        .anyMatch(it -> it.getReason().equals("BackupLost") && it.getType().equals("Warning"));
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> set.cli().ok("history").contains("Backups were lost"));

    set.cli().ok("down");
    set.cli().up("--backup=" + set.backups().repository());
    assertThat(set.backups().await(it -> it.path("loss").isObject()).path("loss")).isEqualTo(loss);

    assertThat(set.cli().ok("backup", "acknowledge", "statefulset/mongo")).contains("Acknowledged");
    set.backups().await(it -> it.path("loss").isNull());
  }
}
