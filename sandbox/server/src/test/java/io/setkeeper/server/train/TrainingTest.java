package io.setkeeper.server.train;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.server.Dist;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrainingTest {
  @TempDir private Path directory = Path.of("");

  @Test
  void cachesThatWereMadeWithEarlierFlagsAreDropped() throws IOException {
    Dist dist = trained();
    write("jvm/keeper", 3);

    Training.dropStale(dist);

    assertThat(directory.resolve("aot")).doesNotExist();
  }

  @Test
  void cachesThatAreNewerThanJarsAndFlagsStay() throws IOException {
    Dist dist = trained();

    Training.dropStale(dist);

    assertThat(dist.cache(Dist.Program.SERVER)).exists();
  }

  private Dist trained() throws IOException {
    write("lib/setkeeper-keeper-1.jar", 1);
    for (Dist.Program program : Dist.Program.CACHED) {
      write("jvm/" + program.label(), 1);
      write("aot/" + program.label() + ".aot", 2);
    }
    return new Dist(directory, Optional.empty());
  }

  private void write(String name, int second) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.resolveSibling("."));
    Files.setLastModifiedTime(Files.writeString(file, ""), FileTime.fromMillis(second * 1000L));
  }
}
