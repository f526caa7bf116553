package io.setkeeper.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Operations on a directory with everything in it. */
public final class FileTree {
  private FileTree() {}

  /**
   * Copies a directory. The copy belongs to this user, and its directories are writable, whatever
   * the original is. Files keep their time, because a JVM refuses a class cache whose jars have
   * another age.
   */
  public static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path path : paths.toList()) {
        Path copy = to.resolve(from.relativize(path).toString());
        if (Files.isDirectory(path)) {
          Files.createDirectories(copy);
        } else {
          Files.copy(path, copy); // of a link, what it leads to
          Files.setLastModifiedTime(copy, Files.getLastModifiedTime(path));
        }
      }
    }
  }

  /**
   * Deletes a directory or a file if it exists. A link is deleted, and what it leads to stays.
   * Another process may delete files meanwhile.
   */
  public static void delete(Path directory) throws IOException {
    if (!Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    try (Stream<Path> paths = Files.walk(directory)) {
      for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(path);
      }
    } catch (UncheckedIOException e) {
      throw new IOException(e.getMessage(), e); // a directory has vanished meanwhile
    }
  }

  /**
   * Keeps other users out of a directory, and so away from everything in it.
   *
   * @return false if they can still enter: it belongs to another user, or its file system has no
   *     modes
   */
  public static boolean makePrivate(Path directory) {
    Set<PosixFilePermission> owners = PosixFilePermissions.fromString("rwx------");
    try {
      Set<PosixFilePermission> mode = new HashSet<>(Files.getPosixFilePermissions(directory));
      if (mode.retainAll(owners)) {
        Files.setPosixFilePermissions(directory, mode);
      }
      return owners.containsAll(Files.getPosixFilePermissions(directory));
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }
}
