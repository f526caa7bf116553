package io.setkeeper.server.train;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JarSignaturesTest {
  @TempDir private Path directory = Path.of("");

  @Test
  void aSignedJarLosesOnlyItsSignatureAndItsDigests() throws IOException {
    Path file = jar("META-INF/KEY.SF", "META-INF/KEY.DSA", "META-INF/LICENSE", "A.class");

    JarSignatures.remove(directory);

    try (JarFile jar = new JarFile(file.toFile())) {
      assertThat(jar.stream().map(JarEntry::getName))
          .containsExactly(JarFile.MANIFEST_NAME, "META-INF/LICENSE", "A.class");
      assertThat(jar.getInputStream(jar.getEntry("A.class"))).hasContent("x");
      assertThat(jar.isMultiRelease()).isTrue();
      assertThat(jar.getManifest().getEntries()).isEmpty();
    }
  }

  @Test
  void anUnsignedJarKeepsItsTime() throws IOException {
    Path file = Files.setLastModifiedTime(jar("A.class"), FileTime.fromMillis(0));

    JarSignatures.remove(directory);

    assertThat(Files.getLastModifiedTime(file).toMillis()).isZero();
  }

  private Path jar(String... names) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    manifest.getMainAttributes().putValue("Multi-Release", "true");
    manifest
        .getEntries()
        .computeIfAbsent("A.class", _ -> new Attributes())
        .putValue("SHA-256-Digest", "AA==");
    Path file = directory.resolve("library.jar");
    try (var out = new JarOutputStream(Files.newOutputStream(file), manifest)) {
      for (String name : names) {
        out.putNextEntry(new JarEntry(name));
        out.write('x');
      }
    }
    return file;
  }
}
