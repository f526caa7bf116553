package io.setkeeper.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.restic.RepositoryVariables;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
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
        .hasMessageContaining("lost");
  }
}
