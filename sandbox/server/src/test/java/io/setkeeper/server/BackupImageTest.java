package io.setkeeper.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.sandbox.image.ContainerRequest;
import io.setkeeper.server.manifest.RemoteBackups;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class BackupImageTest {
  @Test
  void theContainerThatInstallsTheProgramMayHaveAnyImage() {
    ObjectNode init = BackupContainer.installation("r.example/db/saver:1");
    Container container = new Container("initContainers", 0, init);

    assertThat(new BackupImage.Idle().matches(container)).isTrue();
    init.putArray("args").add("install").add("another-program");
    assertThat(new BackupImage.Idle().matches(container)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "RESTIC_REPOSITORY, /backups, true",
    "RESTIC_REPOSITORY, rest:http://user:secret@127.0.0.1:8000/shop, true",
    "RESTIC_REPOSITORY, s3:https://s3.example.org/shop, false",
    "RESTIC_REPOSITORY, s3:localhost.example.org/shop, false",
    "RESTIC_REPOSITORY_FILE, /etc/repository, false",
    "SECOND_RESTIC_REPOSITORY, gs:shop:/, false"
  })
  void aRepositoryOnAnotherMachineNeedsThePermission(
      String variable, String address, boolean isLocal, @TempDir Path directory) {
    StateDirectory state = new StateDirectory(directory);
    RemoteBackups remote = state.remoteBackups();
    BackupImage image = new BackupImage(List.of("java"), directory, Releases.of(state), remote);
    ContainerRequest request =
        new ContainerRequest(
            "shop",
            "shop-0",
            "",
            "backup",
            "",
            List.of(),
            List.of(),
            Map.of(variable, address),
            Map.of(),
            directory);

    assertThat(image.launch(request).command().contains("java")).isEqualTo(isLocal);
    remote.allow();
    assertThat(image.launch(request).command()).contains("java");
  }
}
