package io.setkeeper.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is decided before any request. */
class RegistryTest {
  private static Registry of(String prefix) {
    return Registry.of(prefix, false, new DockerLogin(List.of()), _ -> {});
  }

  @ParameterizedTest
  @ValueSource(strings = {"setkeeper", "acme/db.images", "https://registry.example/db"})
  void dockerHubIsNoDefault(String prefix) {
    assertThatThrownBy(() -> of(prefix))
        .isInstanceOf(Unbuildable.class)
        .hasMessageStartingWith(prefix + " does not begin with a registry's host");
  }

  @ParameterizedTest
  @CsvSource({
    "localhost/db, true",
    "127.0.0.1:5000, true",
    "localhost.example/db, false",
    "127.0.0.1.example:5000/db, false"
  })
  void onlyLoopbackGetsCredentialsWithoutTls(String prefix, boolean insecure) {
    assertThat(of(prefix).insecure()).isEqualTo(insecure);
  }

  @Test
  void theCredentialsAreWhereDockerAndPodmanKeepThem() {
    assertThat(DockerLogin.of(Map.of("HOME", "/home/a", "XDG_RUNTIME_DIR", "/run/a")).files())
        .containsExactly(
            Path.of("/home/a/.docker/config.json"), Path.of("/run/a/containers/auth.json"));
    assertThat(DockerLogin.of(Map.of("HOME", "/home/a", "DOCKER_CONFIG", "/ci")).files())
        .containsExactly(Path.of("/ci/config.json"));
  }

  @Test
  void aDamagedFileOfCredentialsIsNamedAndNotQuoted(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("config.json"), "{\"auths\": sesame}");

    assertThatThrownBy(() -> new DockerLogin(List.of(file)).to("registry.example", _ -> {}))
        .hasMessageContaining(file.toString())
        .hasMessageNotContaining("sesame")
        .hasNoCause();
  }
}
