package io.setkeeper.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DistTest {
  @TempDir private Path directory = Path.of("");

  private String jarIn(Path dist) throws IOException {
    Path lib = Files.createDirectories(dist.resolve("lib"));
    Files.writeString(dist.resolve("version"), "1.2\n");
    return Files.writeString(lib.resolve("setkeeper-cli-1.2.jar"), "").toString();
  }

  @Test
  void aPublishedReleaseNamesTheImageInItsRegistry() throws IOException {
    Dist dist = Dist.of(jarIn(directory));
    assertThat(dist.sidecarImage()).isEqualTo("localhost/setkeeper/keeper:1.2");

    Files.writeString(directory.resolve("registry"), "example.org:5000/db\n");

    assertThat(dist.sidecarImage()).isEqualTo("example.org:5000/db/keeper:1.2");
  }

  @Test
  void aMovedDistributionRunsItsOwnPrograms() throws IOException {
    String jar = jarIn(directory.resolve("before"));
    Path moved = directory.resolve("after");
    Files.move(directory.resolve("before"), moved);

    Dist dist = Dist.of(jar.replace("before", "after"));

    assertThat(dist.command(Dist.Program.KEEPER))
        .contains("@" + moved.resolve("jvm/keeper"))
        .endsWith(moved.resolve("lib/setkeeper-keeper-1.2.jar").toString());
  }

  @Test
  void theFirstEntryOfALongClassPathCounts() throws IOException {
    String jar = jarIn(directory);

    assertThat(Dist.of(jar + File.pathSeparator + "/elsewhere/other.jar").root())
        .isEqualTo(directory);
  }

  @Test
  void classesOutsideADistributionAreNone() {
    assertThatThrownBy(() -> Dist.of(directory.resolve("classes").toString()))
        .hasMessageContaining("not run from a built distribution");
  }
}
