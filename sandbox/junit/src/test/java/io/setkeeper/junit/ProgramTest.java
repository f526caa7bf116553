package io.setkeeper.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramTest {
  @Test
  void aBuildIsUnpackedOnceAndCanBeRun(@TempDir Path directory) throws IOException {
    Path cache = directory.resolve("cache");
    Path source = build(directory, "1");
    Path command = Program.unpacked(source, cache);
    Files.writeString(source.resolve("bin/setkeeper"), "changed");

    assertThat(Program.unpacked(source, cache)).isEqualTo(command).isExecutable().hasContent("1");
  }

  @Test
  void aNewBuildDeletesOnlyThoseOlderThanAMonth(@TempDir Path directory) throws IOException {
    Path cache = directory.resolve("cache");
    Path old = Program.unpacked(build(directory, "1"), cache);
    Path recent = Program.unpacked(build(directory, "2"), cache);
    FileTime longAgo = FileTime.from(Instant.now().minus(Duration.ofDays(31)));
    Files.setLastModifiedTime(cache.resolve("1.0-1"), longAgo);

    assertThat(Program.unpacked(build(directory, "3"), cache)).hasContent("3");
    assertThat(old).doesNotExist();
    assertThat(recent).hasContent("2");
  }

  private static Path build(Path directory, String built) throws IOException {
    Path source = directory.resolve(built);
    Files.createDirectories(source.resolve("bin"));
    Files.writeString(source.resolve("version"), "1.0\n");
    Files.writeString(source.resolve("built"), built + "\n");
    Files.writeString(source.resolve("bin/setkeeper"), built);
    return source;
  }
}
