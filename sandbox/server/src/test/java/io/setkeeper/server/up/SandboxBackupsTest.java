package io.setkeeper.server.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.remote.CommandException;
import io.setkeeper.status.backup.SetBackups;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class SandboxBackupsTest {
  private static final String VARIABLE = "SETKEEPER_BACKUP_ARCHIVE_EVERY";
  private static final String STATEFUL_SET =
      """
      {"kind": "StatefulSet", "metadata": {"name": "mongo"}, "spec": {"template": {"spec": {"containers": [
        {"name": "mongo", "image": "mongo:8.0", "command": ["mongod", "--replSet", "rs0"],
         "volumeMounts": [{"name": "data", "mountPath": "/data/db"}]}]}}}}
      """;

  @Test
  void onlyAChosenArchiveIntervalIsInTheBackupContainer() {
    assertThat(variables(Optional.of(Duration.ofSeconds(15)))).containsEntry(VARIABLE, "15s");
    assertThat(variables(Optional.empty())).isNotEmpty().doesNotContainKey(VARIABLE);
  }

  @Test
  void anArchiveIntervalThatTheBackupProcessRefusesIsRefusedAtOnce() {
    assertThatThrownBy(() -> variables(Optional.of(Duration.ofMinutes(2))))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("--backup-archive-every is not between 10s and 1m");
  }

  @Test
  void anArchiveIntervalNeedsBackups() {
    SandboxBackups backups =
        new SandboxBackups(
            Optional.empty(),
            Optional.empty(),
            Optional.of(Duration.ofSeconds(15)),
            Optional.empty(),
            false);

    assertThatThrownBy(() -> backups.addTo(List.of()))
        .hasMessageContaining("--backup-archive-every needs --backup");
  }

  @Test
  void anOptionThatIsNotRepeatedKeepsItsValueWhenAnotherChanges() {
    Optional<Path> path = Optional.of(Path.of("/backups"));
    ObjectNode set = Json.parse(STATEFUL_SET);
    PodEditor.of(set)
        .containers()
        .add(
            BackupContainer.in(
                    new SandboxBackups(
                            path,
                            Optional.empty(),
                            Optional.of(Duration.ofSeconds(15)),
                            Optional.of("3d"),
                            false)
                        .patch(set, "shop", _ -> Optional.empty())
                        .orElseThrow())
                .orElseThrow());

    ObjectNode patch =
        new SandboxBackups(
                path, Optional.of(Duration.ofHours(1)), Optional.empty(), Optional.empty(), false)
            .patch(set, "shop", _ -> Optional.empty())
            .orElseThrow();

    assertThat(SetBackups.variables(patch)).containsEntry(VARIABLE, "15s").containsValue("3d");
  }

  private static Map<String, String> variables(Optional<Duration> archiveEvery) {
    return SetBackups.variables(
        new SandboxBackups(
                Optional.of(Path.of("/backups")),
                Optional.empty(),
                archiveEvery,
                Optional.empty(),
                false)
            .patch(Json.parse(STATEFUL_SET), "shop", _ -> Optional.empty())
            .orElseThrow());
  }
}
