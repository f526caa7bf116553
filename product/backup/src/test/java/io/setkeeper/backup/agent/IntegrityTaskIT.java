package io.setkeeper.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.Integrity;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Need.RESTIC)
@Tag("long")
class IntegrityTaskIT {
  @Test
  void itChecksOnceANightEvenAfterARestartAndAfterARequestedBackup(@TempDir Path directory)
      throws Exception {
    Map<String, String> variables =
        Map.of(
            "RESTIC_PASSWORD",
            "secret",
            "RESTIC_REPOSITORY",
            directory.resolve("repository").toString());
    Repository repository = new Repository(variables, "shop/shop", directory);
    repository.create();
    Instant first = Instant.parse("2026-12-17T12:10:00Z");
    Instant nextDay = first.plus(Duration.ofDays(1));
    BackupCatalog catalog = new BackupCatalog(_ -> {});
    catalog.add(new BaseBackup("base", "rs", new OpTime(1, first.getEpochSecond(), 1)));
    List<Integrity> shown = new ArrayList<>();
    Supplier<IntegrityTask> start =
        () ->
            new IntegrityTask(repository, catalog, BackupCatalog.Maintenance.INTEGRITY, shown::add);

    IntegrityTask task = start.get();
    task.ifDue(first.plusSeconds(60));
    assertThat(shown).containsExactly(Integrity.NONE);

    task.ifDue(nextDay);
    IntegrityTask restarted = start.get();
    restarted.ifDue(nextDay.plusSeconds(60));
    assertThat(shown.getLast().checked()).contains(nextDay);

    catalog.fulfilledRequest();
    restarted.ifDue(nextDay.plusSeconds(70));
    restarted.ifDue(nextDay.plusSeconds(80));
    assertThat(shown.getLast().checked()).contains(nextDay.plusSeconds(70));
    assertThat(directory.resolve("repository/snapshots").toFile().list()).hasSize(1);
  }
}
