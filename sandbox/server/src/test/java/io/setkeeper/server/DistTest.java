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
  @TempDir private Path folder = Path.of("");

  private String jarIn(Path dist) throws IOException {
    Path lib = Files.createDirectories(dist.resolve("lib"));
    Files.writeString(dist.resolve("version"), "1.2\n");
    return Files.writeString(lib.resolve("setkeeper-cli-1.2.jar"), "").toString();
  }

  @Test
  void aPublishedReleaseNamesTheImageInItsRegistry() throws IOException {
    Dist dist = Dist.of(jarIn(folder));
    assertThat(dist.sidecarImage()).isEqualTo("setkeeper/keeper:1.2");

    Files.writeString(folder.resolve("registry"), "example.org:5000/db\n");

    assertThat(dist.sidecarImage()).isEqualTo("example.org:5000/db/keeper:1.2");
  }

  @Test
  void aMovedDistributionRunsItsOwnPrograms() throws IOException {
    String jar = jarIn(folder.resolve("before"));
    Path moved = folder.resolve("after");
    Files.move(folder.resolve("before"), moved);

    Dist dist = Dist.of(jar.replace("before", "after"));

    assertThat(dist.command(Dist.Program.KEEPER))
        .contains("@" + moved.resolve("jvm/keeper"))
        .endsWith(moved.resolve("lib/setkeeper-keeper-1.2.jar").toString());
  }

  @Test
  void theFirstEntryOfALongClassPathCounts() throws IOException {
    String jar = jarIn(folder);

    assertThat(Dist.of(jar + File.pathSeparator + "/elsewhere/other.jar").root()).isEqualTo(folder);
  }

  @Test
  void classesOutsideADistributionAreNone() {
    assertThatThrownBy(() -> Dist.of(folder.resolve("classes").toString()))
        .hasMessageContaining("not run from a built distribution");
  }
}
