package io.setkeeper.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GivenMongodTest {
  @TempDir private Path directory;

  @Test
  void aFileThatIsNoProgramIsRefused() throws IOException {
    Path script = Files.writeString(directory.resolve("mongod"), "#!/bin/sh\n");

    assertThatThrownBy(() -> GivenMongod.release(script, "image.releases"))
        .isInstanceOf(Unbuildable.class)
        .hasMessage("-Dimage.releases is not a Linux binary: " + script);
  }

  @Test
  void aProgramThatIsNoMongodIsRefused() {
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");

    assertThatThrownBy(() -> GivenMongod.release(java, "image.mongod"))
        .isInstanceOf(Unbuildable.class)
        .hasMessage(java + " --version does not report a mongod version");
  }

  @Test
  void librariesThatTheMachineLacksAreNamed() {
    String ldd =
        """
        \tlibcurl.so.4 => not found
        \tlibc.so.6 => /lib/x86_64-linux-gnu/libc.so.6 (0x00007f4f25400000)
        """;

    assertThat(GivenMongod.missing(ldd)).containsExactly("libcurl.so.4");
  }

  /** Java's launcher is a suitable program. */
  @Test
  void aLibraryBesideTheProgramIsCopied() throws IOException {
    Path home = Path.of(System.getProperty("java.home"));
    Path root = directory.resolve("root");

    String library = home.resolve("lib/libjli.so").toString();
    assertThat(GivenMongod.copyLibraries(home.resolve("bin/java"), root)).contains(library);
    assertThat(Layout.in(root, library)).exists();
  }

  @Test
  void theLoaderIsToldEveryDirectoryOnceAndThoseOfTheSystemLast() {
    assertThat(GivenMongod.directories(List.of("/usr/local/lib/b.so", "/lib/c.so", "/lib/a.so")))
        .isEqualTo("/usr/local/lib:/lib");
  }
}
