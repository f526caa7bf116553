package io.setkeeper.repository.restic;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.repository.restic.Repository.ResticProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResticProgramTest {
  @TempDir private Path directory = Path.of("");

  @Test
  void theOneBesideTheJavaRuntimeIsRunWithItsOwnLibraries() throws IOException {
    assertThat(ResticProgram.beside(directory)).containsExactly("restic");

    Path restic = Files.createFile(directory.resolve("restic"));
    assertThat(restic.toFile().setExecutable(true)).isTrue();
    assertThat(ResticProgram.beside(directory)).containsExactly(restic.toString());

    Path libraries = Files.createDirectory(directory.resolve("lib"));
    Path loader = Files.createFile(libraries.resolve("loader"));
    assertThat(ResticProgram.beside(directory))
        .containsExactly(
            loader.toString(), "--library-path", libraries.toString(), restic.toString());
  }
}
