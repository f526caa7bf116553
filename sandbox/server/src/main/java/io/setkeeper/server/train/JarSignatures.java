package io.setkeeper.server.train;

import io.setkeeper.system.AtomicFile;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The removal of signatures from the build's copies of libraries. A JVM caches no class of a signed
 * jar, and verifies the jar at each start. That protects nothing here: no program asks who has
 * signed a class.
 */
public final class JarSignatures {
  private static final Pattern SIGNATURE = Pattern.compile("META-INF/[^/]+\\.(SF|RSA|DSA|EC)");

  private JarSignatures() {}

  /** Rewrites the signed jars of a folder. The others keep their time, and so their caches. */
  public static void remove(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        try (JarFile jar = new JarFile(file.toFile(), false)) {
          if (jar.stream().anyMatch(JarSignatures::isSignature)) {
            AtomicFile.replace(file, unsigned -> copy(jar, unsigned));
          }
        }
      }
    }
  }

  private static boolean isSignature(JarEntry entry) {
    return SIGNATURE.matcher(entry.getName()).matches();
  }

  private static void copy(JarFile jar, Path to) throws IOException {
    Manifest withoutDigests = new Manifest(jar.getManifest());
    withoutDigests.getEntries().clear();
    try (var out = new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(to)))) {
      for (JarEntry entry : jar.stream().filter(it -> !isSignature(it)).toList()) {
        JarEntry copy = new JarEntry(entry.getName());
        copy.setTimeLocal(entry.getTimeLocal());
        out.putNextEntry(copy);
        if (entry.getName().equals(JarFile.MANIFEST_NAME)) {
          withoutDigests.write(out);
        } else {
          try (InputStream in = jar.getInputStream(entry)) {
            in.transferTo(out);
          }
        }
      }
    }
  }
}
