package io.setkeeper.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.backup.mongod.BackedUpMongod;
import io.setkeeper.backup.mongod.ReplayMode;
import io.setkeeper.backup.oplog.RestoreScope;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.log.LogProtocol;
import io.setkeeper.repository.log.LogQuery;
import io.setkeeper.repository.log.OplogScan;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.restic.RepositoryVariables;
import io.setkeeper.system.FileTree;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Needs(Need.RESTIC)
class RestoreRepositoryIT {
  @Test
  void theSecondRepositoryReplacesALostFirstOnlyForATimeThatItHas(@TempDir Path directory)
      throws Exception {
    Map<String, String> variables =
        new HashMap<>(
            Map.of(
                BackupSettings.OF,
                "shop/mongo",
                "RESTIC_REPOSITORY",
                directory.resolve("lost").toString(),
                "RESTIC_PASSWORD",
                "one",
                "SECOND_RESTIC_REPOSITORY",
                directory.resolve("second").toString(),
                "SECOND_RESTIC_PASSWORD",
                "two"));
    Repository second =
        new Repository(
            new RepositoryVariables(variables).second().orElseThrow().all(),
            "shop/mongo",
            directory);
    Path files = Files.createDirectory(directory.resolve("files"));
    Files.writeString(files.resolve("data"), "hello");
    second.create();
    BaseBackup base = second.save(files, "rs", new OpTime(1, 100, 1), Optional.empty());
    var _ = second.save(files, "rs", base.at(), new OpTime(1, 200, 1));

    variables.put(BackupSettings.RESTORE_TO, "150");
    assertThat(
            RestoreRepository.open(new BackupSettings(variables), directory, _ -> {})
                .backups()
                .copies())
        .containsExactly(base);

    variables.putAll(Map.of(BackupSettings.RESTORE_TO, "250", RestoreProtocol.LATEST, "true"));
    assertThatThrownBy(
            () -> RestoreRepository.open(new BackupSettings(variables), directory, _ -> {}))
        .hasMessageContaining("lost")
        .hasMessageEndingWith("--to 1970-01-01T00:03:19Z");

    new Repository(variables, "shop/mongo", directory).create();
    assertThatThrownBy(
            () -> RestoreRepository.open(new BackupSettings(variables), directory, _ -> {}))
        .hasMessageEndingWith("--to 1970-01-01T00:03:19Z");
  }

  @Test
  void aRestoreAndASearchNameBothFailuresIfNoRepositoryCanBeListed(@TempDir Path directory) {
    Map<String, String> variables =
        Map.of(
            BackupSettings.OF,
            "shop/mongo",
            BackupSettings.RESTORE_TO,
            "150",
            "RESTIC_REPOSITORY",
            directory.resolve("lost-one").toString(),
            "RESTIC_PASSWORD",
            "one",
            "SECOND_RESTIC_REPOSITORY",
            directory.resolve("lost-two").toString(),
            "SECOND_RESTIC_PASSWORD",
            "two");

    assertThatThrownBy(
            () -> RestoreRepository.open(new BackupSettings(variables), directory, _ -> {}))
        .hasMessageContainingAll("lost-one", "lost-two");
    assertThatThrownBy(() ->
            OplogScan.runOnBoth(
                new Repository(variables, "shop/mongo", directory),
                OplogScan.Recent.NONE,
                new LogQuery(Instant.EPOCH, 10),
                new LogProtocol.Answer(_ -> {})))
        .hasMessageContainingAll("lost-one", "lost-two");
  }

  @Test
  @Needs({Need.MONGOD, Need.RESTIC})
  void stagingAndCollectionsAreRestoredFromTheSecondRepositoryIfTheFirstIsDamaged(
      @TempDir Path directory) throws Exception {
    try (BackedUpMongod set = new BackedUpMongod(directory)) {
      var _ = set.insert("shop", "orders", "{_id: 'copied'}");
      BaseBackup base = set.saveCopy();
      List<Path> ofBase = packs(directory);
      OpTime target = set.insert("shop", "orders", "{_id: 'archived'}");
      set.archive(base.at(), target);
      FileTree.copy(directory.resolve("repository"), directory.resolve("second"));
      Map<String, String> variables =
          new HashMap<>(
              Map.of(
                  "SECOND_RESTIC_REPOSITORY",
                  directory.resolve("second").toString(),
                  "SECOND_RESTIC_PASSWORD",
                  "secret",
                  BackupSettings.RESTORE_TO,
                  Long.toString(target.seconds())));

      damage(packs(directory).stream().filter(it -> !ofBase.contains(it)).toList());
      Path collections = Files.createDirectory(directory.resolve("collections"));
      variables.putAll(set.settings(collections).environment());
      List<String> said = new ArrayList<>();
      new RestoreJob(
              new BackupSettings(variables),
              Files.createDirectory(directory.resolve("work")),
              said::add)
          .restoreAs(
              HostPort.parse("localhost:" + ClosedPort.free()),
              ReplayMode.ofRestore(false),
              RestoreScope.ALL);
      assertThat(said)
          .anyMatch(it -> it.matches("Reading the second repository.*the archived oplog.*"));
      assertThat(BackedUpMongod.orders(collections)).containsExactly("copied", "archived");

      damage(ofBase);
      Path staged = directory.resolve("staged");
      variables.putAll(
          Map.of(
              BackupSettings.DATA,
              staged.toString(),
              "HOSTNAME",
              "staging-1",
              RestoreProtocol.ID,
              "id",
              RestoreProtocol.STAGING,
              "7,9",
              RestoreProtocol.HOSTS,
              "mongo-0.localhost:%d,mongo-1.localhost:%d"
                  .formatted(ClosedPort.free(), ClosedPort.free())));
      set.restore(target, staged, variables);
      assertThat(staged.resolve("setkeeper-restore-id")).exists();
      assertThat(BackedUpMongod.orders(staged)).containsExactly("copied", "archived");
    }
  }

  private static List<Path> packs(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve("repository/data"))) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  private static void damage(List<Path> packs) throws IOException {
    for (Path pack : packs) {
      byte[] bytes = Files.readAllBytes(pack);
      bytes[20] ^= 1;
      Files.delete(pack);
      Files.write(pack, bytes);
    }
  }
}
