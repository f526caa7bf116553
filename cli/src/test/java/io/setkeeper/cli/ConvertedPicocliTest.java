package io.setkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.server.train.OldClasses;
import java.lang.classfile.ClassFile;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ConvertedPicocliTest {

  @TempDir private Path directory = Path.of("");

  private Path converted() throws Exception {
    Path original =
        Path.of(CommandLine.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Path jar = Files.copy(original, directory.resolve("picocli.jar"));
    OldClasses.convert(jar);
    return jar;
  }

  @Test
  void everyClassHasStackMapsThatTheVerifierAccepts() throws Exception {
    Path converted = converted();
    try (FileSystem jar = FileSystems.newFileSystem(converted);
        URLClassLoader loader = new URLClassLoader(new URL[] {converted.toUri().toURL()}, null);
        Stream<Path> classes = Files.list(jar.getPath("picocli"))) {
      assertThat(classes)
          .isNotEmpty()
          .allSatisfy(file -> {
            assertThat(ClassFile.of().parse(file).majorVersion())
                .isGreaterThanOrEqualTo(ClassFile.JAVA_7_VERSION);
            Class.forName(file.toString().replace(".class", "").replace('/', '.'), true, loader);
          });
    }
  }

  @Test
  void aSecondBuildLeavesTheJarAloneSoThatTheCachesStayValid() throws Exception {
    Path jar = Files.setLastModifiedTime(converted(), FileTime.fromMillis(1000));

    OldClasses.convert(jar);

    assertThat(Files.getLastModifiedTime(jar).toMillis()).isEqualTo(1000);
  }
}
