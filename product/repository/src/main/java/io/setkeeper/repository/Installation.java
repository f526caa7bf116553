package io.setkeeper.repository;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/**
 * The installation of this program into a directory: its Java runtime, jars and restic. An init
 * container of the image {@code setkeeper/backup} copies them into a volume. From there, they run
 * in a container of mongod's own image, because only that mongod can open base backups.
 */
public final class Installation {
  /** The file with java's arguments, which only the image has. */
  private static final String ARGUMENTS = "backup";

  private Installation() {}

  /**
   * Whether this process runs in a container of a cluster, into which the program was installed. A
   * sandbox starts it as it is.
   */
  public static boolean isInContainer() {
    return Files.exists(home().resolve(ARGUMENTS));
  }

  /** The directory that has this process's Java runtime in a directory of its own. */
  public static Path home() {
    return Path.of(System.getProperty("java.home")).resolveSibling("");
  }

  /**
   * Copies the program. What an earlier attempt has left there is replaced.
   *
   * @param home the directory that has the Java runtime in a directory of its own
   * @throws BackupFailure if the program is not that of the image, or can't be copied
   */
  public static void copy(Path home, Path to) {
    if (!Files.exists(home.resolve(ARGUMENTS))) {
      throw new BackupFailure("the install command works only in the image setkeeper/backup");
    }
    try (Stream<Path> files = Files.walk(home)) {
      for (Path file : files.toList()) {
        Path copy = to.resolve(home.relativize(file).toString());
        if (Files.isDirectory(file)) {
          Files.createDirectories(copy);
        } else {
          Files.copy(
              file, copy, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
        }
      }
    } catch (IOException e) {
      throw new BackupFailure("the backup binaries can't be copied to %s: %s".formatted(to, e), e);
    }
  }
}
