package io.setkeeper.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.core.backup.Retention;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.HeldRetention;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.Description;
import io.setkeeper.repository.history.RecoveryPlan;
import io.setkeeper.repository.restic.Inventory;
import io.setkeeper.repository.restic.PendingUpload;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The deletion of old backups, with a real restic. */
@Tag("long")
@Needs(Need.RESTIC)
class RetentionTaskIT {
  @TempDir private Path directory = Path.of("");

  private static OpTime night(String day, int later) {
    return new OpTime(1, Instant.parse(day + "T03:00:00Z").getEpochSecond() + later, 1);
  }

  private Path files(String content) throws Exception {
    Path files = Files.createDirectories(directory.resolve("files"));
    Files.writeString(files.resolve("data"), content);
    return files;
  }

  private void backUp(Repository repository, String set, String day) throws Exception {
    var _ = repository.save(files("copy of " + day), set, night(day, 0), Optional.empty());
    var _ = repository.save(files("oplog of " + day), set, night(day, -60), night(day, 60));
  }

  @Test
  void aMonthlyCopyAnEarlierSetAndADescriptionCanBeFetchedAfterThePrune() throws Exception {
    Map<String, String> environment =
        Map.of(
            "RESTIC_REPOSITORY", directory.resolve("repository").toString(),
            "RESTIC_PASSWORD", "secret",
            "SETKEEPER_BACKUP_KEEP", "1d,monthly=2");
    Repository repository = new Repository(environment, "shop/mongo", directory.resolve("work"));
    repository.create();
    backUp(repository, "lost", "2025-06-01");
    for (String day : List.of("2026-01-30", "2026-01-31", "2026-02-09", "2026-02-10")) {
      backUp(repository, "rs", day);
    }
    var _ = PendingUpload.of(repository, files("interrupted upload"), Map.of("data", 0L));
    Inventory inventory = new Inventory(repository);
    Description described =
        inventory.save(
            DataFiles.empty(directory.resolve("description")),
            new Description("", "rs", 1, 1, "digest", Optional.empty()),
            "{}");
    BackupCatalog catalog = new BackupCatalog(_ -> {});
    catalog.begin(repository.list(), Optional.of("rs"));
    // This one was deleted without the catalog's knowledge, and must not replace a real one.
    catalog.add(new BaseBackup("gone", "rs", night("2026-01-31", 30)));
    Retention kept = new BackupSettings(environment).keep();

    new RetentionTask(
            kept,
            (_, _) -> kept,
            ZoneOffset.UTC,
            new ResticStore(repository),
            catalog,
            () -> false,
            () -> false,
            catalog::refresh,
            InstantSource.system())
        .afterCopy("rs", Instant.parse("2026-02-10T04:00:00Z"));

    assertThat(repository.list().copies())
        .isEqualTo(catalog.backups().copies())
        .extracting(BaseBackup::at)
        .containsExactly(
            night("2025-06-01", 0),
            night("2026-01-31", 0),
            night("2026-02-09", 0),
            night("2026-02-10", 0));
    for (String day : List.of("2025-06-01", "2026-01-31")) {
      RecoveryPlan plan = catalog.backups().plans(night(day, 0).seconds()).getFirst();
      assertThat(fetched(repository, plan.copy().id())).hasContent("copy of " + day);
      assertThat(fetched(repository, plan.segments().getFirst().id()))
          .hasContent("oplog of " + day);
    }
    assertThat(inventory.read(described)).isEqualTo("{}");
    assertThat(PendingUpload.leftovers(repository)).isEmpty();
  }

  @Test
  void aShorterRetentionDeletesNothingUntilItIsAcknowledgedAndThatWorksOnce() throws Exception {
    Repository repository = withFourNights();
    var _ = guard(repository, "1d,monthly=2").load("rs", Backups.NONE);

    RetentionGuard outdated = guard(repository, "2d");
    assertThat(tidy(repository, outdated, "2d")).containsExactly("01-31", "02-09", "02-10");
    HeldRetention held = outdated.held().orElseThrow();
    assertThat(held.kept()).isEqualTo("2d,monthly=2");

    RetentionGuard other = guard(repository, "1d");
    var _ = other.load("rs", repository.list());
    other.acknowledge(held.token());
    outdated.acknowledge("2026-02-10T04:00:00Z");
    assertThat(other.held()).isPresent();
    assertThat(outdated.held()).contains(held);

    outdated.acknowledge("another " + held.token());
    assertThat(outdated.held()).isEmpty();
    assertThat(guard(repository, "2d").load("rs", Backups.NONE)).hasToString("2d");

    var _ = guard(repository, "30d").load("rs", Backups.NONE);
    var _ = outdated.load("rs", Backups.NONE);
    outdated.acknowledge(held.token());
    assertThat(outdated.kept()).hasToString("30d");
    outdated.afterLoss("rs", Backups.NONE);
    assertThat(guard(repository, "1d").load("rs", Backups.NONE)).hasToString("30d");
    assertThat(guard(repository, "1d").load("restored", Backups.NONE)).hasToString("1d");
  }

  /** Up to format 6, a repository has no retention. */
  @Test
  void theBackupsOfAnOlderRepositoryShowThatItsRetentionWasLonger() throws Exception {
    Repository repository = withFourNights();
    backUp(repository, "rs", "2026-02-08");
    assertThat(repository.list().outlasts("rs", Retention.DEFAULT, ZoneOffset.UTC)).isFalse();

    RetentionGuard guard = guard(repository, "1d");
    assertThat(tidy(repository, guard, "1d")).hasSize(5);
    assertThat(guard.held().orElseThrow().text()).endsWith("none of them expires");

    guard.acknowledge(guard.held().orElseThrow().token());
    assertThat(tidy(repository, guard, "1d")).containsExactly("02-09", "02-10");
  }

  private Repository withFourNights() throws Exception {
    Repository repository =
        new Repository(
            Map.of(
                "RESTIC_REPOSITORY",
                directory.resolve("repository").toString(),
                "RESTIC_PASSWORD",
                "secret"),
            "shop/mongo",
            directory.resolve("work"));
    repository.create();
    for (String day : List.of("2026-01-30", "2026-01-31", "2026-02-09", "2026-02-10")) {
      backUp(repository, "rs", day);
    }
    return repository;
  }

  private static RetentionGuard guard(Repository repository, String setting) {
    return new RetentionGuard(repository, Retention.parse(setting), false);
  }

  /** Applies a retention, and returns the days of the base backups that are left. */
  private static List<String> tidy(Repository repository, RetentionGuard guard, String setting)
      throws InterruptedException {
    BackupCatalog catalog = new BackupCatalog(_ -> {});
    catalog.begin(repository.list(), Optional.of("rs"));
    new RetentionTask(
            Retention.parse(setting),
            guard::load,
            ZoneOffset.UTC,
            new ResticStore(repository),
            catalog,
            () -> false,
            () -> false,
            catalog::refresh,
            InstantSource.system())
        .afterCopy("rs", Instant.parse("2026-02-11T04:00:00Z"));
    return repository.list().copies().stream()
        .map(it -> Instant.ofEpochSecond(it.at().seconds()).toString().substring(5, 10))
        .toList();
  }

  private Path fetched(Repository repository, String id) throws Exception {
    repository.restore(id, directory.resolve(id));
    return directory.resolve(id).resolve("data");
  }
}
