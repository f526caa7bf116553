package io.setkeeper.manifests.template;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackupImageNameTest {
  @ParameterizedTest
  @CsvSource({
    "setkeeper/keeper:1, setkeeper/backup:1",
    "r.example:5000/keeper/keeper, r.example:5000/keeper/backup",
    "ghcr.io/acme/keeper:1@sha256:ab, ghcr.io/acme/backup:1",
    "r.example:5000/keeper@sha256:ab, r.example:5000/backup:9"
  })
  void itIsInTheDirectoryOfTheSidecarsImage(String sidecar, String backup) {
    assertThat(BackupImageName.beside(sidecar, "9")).hasValue(backup);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ghcr.io/acme/setkeeper-keeper:1",
        "ghcr.io/keeper/helper@sha256:ab",
        "keeper:1",
        "docker.io/library/keeper:1"
      })
  void itIsNotGuessedFromAnotherName(String sidecar) {
    assertThat(BackupImageName.beside(sidecar, "9")).isEmpty();
  }
}
