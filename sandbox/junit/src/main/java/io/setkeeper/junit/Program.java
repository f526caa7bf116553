package io.setkeeper.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The setkeeper program, whose files are in this artifact. They are unpacked once into the
 * directory for caches.
 */
final class Program {
  private static final String VERSION = "program/version";
  private static final Duration KEPT = Duration.ofDays(30);

  private Program() {}

  /** Returns the command. */
  static Path unpacked() {
    URL version = Objects.requireNonNull(Program.class.getResource(VERSION), VERSION);
    try {
      URI uri = version.toURI();
      if (!uri.getScheme().equals("jar")) {
        return unpacked(Path.of(uri).resolveSibling("."), cache());
      }
      try (FileSystem jar = FileSystems.newFileSystem(uri, Map.of())) {
        return unpacked(jar.provider().getPath(uri).resolveSibling(""), cache());
      }
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    } catch (IOException e) {
      throw new UncheckedIOException("setkeeper can't be unpacked", e);
    }
  }

  /** Returns the command of the build in {@code source}, which is copied into the cache once. */
  static Path unpacked(Path source, Path cache) throws IOException {
    String build = text(source, "version") + "-" + text(source, "built").replaceAll("\\W", "");
    Path directory = cache.resolve(build);
    if (!Files.exists(directory)) {
      deleteOld(cache);
      Path fresh = Files.createTempDirectory(Files.createDirectories(cache), "new-");
      copy(source, fresh);
      move(fresh, directory);
    }
    return directory.resolve("bin/setkeeper");
  }

  private static String text(Path source, String name) throws IOException {
    return Files.readString(source.resolve(name)).strip();
  }

  private static Path cache() {
    String given = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
    Path caches =
        Path.of(given).isAbsolute()
            ? Path.of(given)
            : Path.of(
                System.getenv().getOrDefault("HOME", System.getProperty("user.home")), ".cache");
    return caches.resolve("setkeeper/junit");
  }

  /** Deletes the builds that nobody has unpacked for a month. */
  private static void deleteOld(Path cache) throws IOException {
    if (!Files.exists(cache)) {
      return;
    }
    FileTime limit = FileTime.from(Instant.now().minus(KEPT));
    try (Stream<Path> builds = Files.list(cache)) {
      for (Path build : builds.toList()) {
        if (Files.getLastModifiedTime(build).compareTo(limit) < 0) {
          delete(build);
        }
      }
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path path : paths.filter(Files::isRegularFile).toList()) {
        Path target = to.resolve(from.relativize(path).toString());
        Files.createDirectories(target.resolveSibling("."));
        Files.copy(path, target);
      }
    }
    if (!to.resolve("bin/setkeeper").toFile().setExecutable(true)) {
      throw new IOException("can't make an executable file in " + to);
    }
  }

  /** Moves a directory to its place. Another JVM may have been quicker. */
  private static void move(Path fresh, Path directory) throws IOException {
    try {
      Files.move(fresh, directory, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      if (!Files.exists(directory)) {
        throw e;
      }
      delete(fresh);
    }
  }

  private static void delete(Path directory) throws IOException {
    try (Stream<Path> paths = Files.walk(directory)) {
      for (Path path : paths.sorted((a, b) -> b.compareTo(a)).toList()) {
        Files.delete(path);
      }
    }
  }
}
