package io.setkeeper.status.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.Environment;
import io.setkeeper.repository.restic.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectRepositoryReaderTest {
  private static final String BUCKET = "s3:http://127.0.0.1:1/shop";

  @TempDir private Path directory = Path.of("");

  /** An environment with a restic that is never run. */
  private Environment with(Map<String, String> variables) throws IOException {
    Files.setPosixFilePermissions(
        Files.writeString(directory.resolve("restic"), ""),
        PosixFilePermissions.fromString("rwx------"));
    Map<String, String> all = new HashMap<>(variables);
    all.put("PATH", directory.toString());
    return new Environment(all);
  }

  @Test
  void withoutResticTheMessageSaysHowToGetIt() {
    assertThatThrownBy(() ->
            new DirectRepositoryReader(
                BUCKET, new Environment(Map.of("PATH", directory.toString()))))
        .hasMessageContaining("apt-get install restic");
  }

  @Test
  void withoutAPasswordTheMessageNamesTheVariablesAndHidesThatOfTheAddress() {
    assertThatThrownBy(
            () -> new DirectRepositoryReader("rest:http://ann:sesame@127.0.0.1:1/", with(Map.of())))
        .hasMessageContaining("RESTIC_PASSWORD")
        .hasMessageNotContaining("sesame");
  }

  @Test
  void aDirectoryWithoutARepositoryIsNamed() {
    assertThatThrownBy(() -> new DirectRepositoryReader(directory.toString(), with(Map.of())))
        .hasMessageContaining("There is no repository at " + directory);
  }

  @Test
  void aPodGetsThePasswordAndTheCredentialsOfThisStorageAlone() throws Exception {
    DirectRepositoryReader repository =
        new DirectRepositoryReader(
            BUCKET,
            with(
                Map.of(
                    "RESTIC_PASSWORD_COMMAND", "echo sesame",
                    "RESTIC_CACERT", Files.writeString(directory.resolve("ca"), "my CA").toString(),
                    "AWS_SECRET_ACCESS_KEY", "key",
                    "AZURE_ACCOUNT_KEY", "of another storage",
                    "HTTPS_PROXY", "of this machine")));

    assertThat(repository.variablesFor(repository.address(), false))
        .isEqualTo(
            Map.of(
                "RESTIC_REPOSITORY",
                BUCKET,
                "RESTIC_PASSWORD",
                "sesame",
                "AWS_SECRET_ACCESS_KEY",
                "key",
                Repository.READ_ONLY,
                "true"));
    assertThat(repository.filesFor(repository.address(), false))
        .isEqualTo(Map.of("RESTIC_CACERT", "my CA"));
  }
}
