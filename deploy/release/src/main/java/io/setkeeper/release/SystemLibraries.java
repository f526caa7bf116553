package io.setkeeper.release;

import io.setkeeper.image.Directories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The libraries that a Java runtime for Linux needs from the user's machine. A distribution's JDK
 * needs more of them than Temurin, and a newer C library.
 */
final class SystemLibraries {
  /** A binary names its libraries and their symbol versions in null-terminated strings. */
  private static final Pattern GLIBC = Pattern.compile("\0GLIBC_2\\.(\\d+)");

  private static final Map<String, String> PACKAGES =
      Map.of("libstdc++.so.6", "libstdc++6", "libz.so.1", "zlib1g");

  private static final int OLDEST_GLIBC = 17;

  private SystemLibraries() {}

  /** Returns them as dependencies of a Debian package. */
  static String of(Path runtime) throws IOException {
    int glibc = OLDEST_GLIBC;
    Set<String> needed = new TreeSet<>();
    for (Path file : Directories.everything(runtime)) {
      if (file.toString().endsWith(".so") || file.endsWith("bin/java")) {
        String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
        Matcher version = GLIBC.matcher(bytes);
        while (version.find()) {
          glibc = Math.max(glibc, Integer.parseInt(version.group(1)));
        }
        PACKAGES.entrySet().stream()
            .filter(library -> bytes.contains("\0" + library.getKey() + "\0"))
            .forEach(library -> needed.add(library.getValue()));
      }
    }
    needed.add("libc6 (>= 2.%d)".formatted(glibc));
    return String.join(", ", needed);
  }
}
