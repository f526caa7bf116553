package io.setkeeper.server.mongod;

import io.setkeeper.system.FileTree;
import io.setkeeper.system.ShutdownSignal;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A directory that gets its final name when it is complete. So nobody uses half a download, and
 * several processes can download the same release.
 */
record UnfinishedDirectory(Path path, Path home, ShutdownSignal.Action onSignal)
    implements AutoCloseable {
  private static final String SUFFIX = ".part";
  private static final Duration ABANDONED = Duration.ofDays(1);

  /**
   * Creates the directory beside its later place. Deletes old ones that killed processes have left.
   */
  static UnfinishedDirectory of(Path home) throws IOException {
    Path parent = Files.createDirectories(home.toAbsolutePath().getParent());
    Instant limit = Instant.now().minus(ABANDONED);
    List<Path> others;
    try (Stream<Path> entries = Files.list(parent)) {
      others = entries.filter(UnfinishedDirectory::is).toList();
    }
    for (Path other : others) {
      if (Files.getLastModifiedTime(other).toInstant().isBefore(limit)) {
        FileTree.delete(other);
      }
    }
    Path path = home.resolveSibling(home.getFileName() + "-" + UUID.randomUUID() + SUFFIX);
    Files.createDirectory(path);
    return new UnfinishedDirectory(
        path, home, ShutdownSignal.then("unfinished download", () -> forget(path)));
  }

  /** Deletes a directory to which another thread may still write. */
  private static void forget(Path directory) {
    try {
      FileTree.delete(directory);
    } catch (IOException e) {
      // The next download deletes it.
    }
  }

  private static boolean is(Path directory) {
    return directory.toString().endsWith(SUFFIX);
  }

  /** Whether a file is in an unfinished directory. */
  static boolean holds(Path file) {
    Path directory = file.getParent();
    return directory != null && is(directory);
  }

  /** Gives the directory its final name. If another process was faster, its directory stays. */
  void finish() throws IOException {
    try {
      Files.move(path, home, StandardCopyOption.ATOMIC_MOVE);
    } catch (FileSystemException e) {
      if (!Files.isDirectory(home)) {
        throw e;
      }
    }
  }

  /** Deletes the directory, unless it was finished. */
  @Override
  public void close() throws IOException {
    onSignal.close();
    FileTree.delete(path);
  }
}
