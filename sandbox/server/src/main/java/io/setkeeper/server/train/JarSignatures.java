package io.setkeeper.server.train;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The removal of signatures from the build's copies of libraries. A JVM caches no class of a signed
 * jar, and verifies the jar at each start. That protects nothing here: no program asks who has
 * signed a class.
 */
final class JarSignatures {
  private static final Pattern SIGNATURE = Pattern.compile("META-INF/[^/]+\\.(SF|RSA|DSA|EC)");

  private JarSignatures() {}

  /** Rewrites the signed jars of a directory. The others keep their time, and so their caches. */
  static void remove(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        try (ZipFile jar = new ZipFile(file.toFile())) {
          if (jar.stream().map(ZipEntry::getName).anyMatch(SIGNATURE.asMatchPredicate())) {
            JarEdit.apply(
                jar, "Setkeeper's build has removed the signature.", JarSignatures::unsigned);
          }
        }
      }
    }
  }

  private static Optional<byte[]> unsigned(String name, byte[] old) throws IOException {
    if (!name.equals(JarFile.MANIFEST_NAME)) {
      return SIGNATURE.matcher(name).matches() ? Optional.empty() : Optional.of(old);
    }
    Manifest manifest = new Manifest(new ByteArrayInputStream(old));
    manifest.getEntries().clear(); // the digests
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    manifest.write(bytes);
    return Optional.of(bytes.toByteArray());
  }
}
