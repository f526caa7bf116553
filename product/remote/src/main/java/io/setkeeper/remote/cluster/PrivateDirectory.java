package io.setkeeper.remote.cluster;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A temporary directory for files from Secrets, which only this user can read. It is deleted when
 * it is closed, and also if the user stops the command before.
 *
 * <p>The directory of a killed process is deleted when the next one is created. It is recognized by
 * a lock that nobody holds, because a process ID means nothing in another container.
 */
public final class PrivateDirectory implements AutoCloseable {
  private static final String PREFIX = "setkeeper-keys-";
  private static final String LOCK = ".lock";

  private final Path path;
  private final FileChannel lock;

  private PrivateDirectory(Path path, FileChannel lock) {
    this.path = path;
    this.lock = lock;
  }

  /** Creates the directory. */
  public static PrivateDirectory create() {
    try {
      Path path = Files.createTempDirectory(prefixOfProcess());
      path.toFile().deleteOnExit();
      path.resolve(LOCK).toFile().deleteOnExit();
      for (Path other : list(PREFIX)) {
        deleteIfAbandoned(other, path);
      }
      return new PrivateDirectory(path, lock(path));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Deletes all directories of this process, which is about to halt. */
  public static void deleteAllOfProcess() {
    try {
      for (Path own : list(prefixOfProcess())) {
        delete(own);
      }
    } catch (IOException leftToTheNextCommand) {
      // The halt releases their locks.
    }
  }

  private static String prefixOfProcess() {
    ProcessHandle self = ProcessHandle.current();
    long start = self.info().startInstant().orElse(Instant.EPOCH).toEpochMilli();
    return PREFIX + self.pid() + "-" + start + "-";
  }

  private static List<Path> list(String prefix) {
    List<Path> found = new ArrayList<>();
    Path parent = Path.of(System.getProperty("java.io.tmpdir"));
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(parent, prefix + "*")) {
      entries.forEach(found::add);
    } catch (IOException unlistable) {
      return List.of();
    }
    return List.copyOf(found);
  }

  /** The file gets its name only when it is locked, so a new directory never looks abandoned. */
  private static FileChannel lock(Path directory) throws IOException {
    Path fresh = directory.resolve(LOCK + ".new");
    FileChannel channel = FileChannel.open(fresh, CREATE_NEW, WRITE);
    try {
      var _ = channel.tryLock();
      Files.move(fresh, directory.resolve(LOCK));
    } catch (IOException hasNoLocks) {
      Files.delete(fresh);
    }
    return channel;
  }

  private static void deleteIfAbandoned(Path other, Path own) {
    try {
      // Closing a second channel of a file would release this process's lock on it.
      if (String.valueOf(other.getFileName()).startsWith(prefixOfProcess())
          || !Files.getOwner(other, NOFOLLOW_LINKS).equals(Files.getOwner(own))) {
        return;
      }
      try (FileChannel channel = FileChannel.open(other.resolve(LOCK), WRITE);
          FileLock free = channel.tryLock()) {
        if (free != null) {
          delete(other);
        }
      }
    } catch (IOException | OverlappingFileLockException inUse) {
      // Another command is creating or deleting it.
    }
  }

  /** Another thread may delete it at the same time. The lock is last, for the next attempt. */
  private static void delete(Path directory) throws IOException {
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(directory, it -> !it.endsWith(LOCK))) {
      for (Path file : files) {
        FileTree.delete(file);
      }
    } catch (NoSuchFileException deleted) {
      return;
    }
    Files.deleteIfExists(directory.resolve(LOCK));
    Files.deleteIfExists(directory);
  }

  public Path path() {
    return path;
  }

  /** Writes a file, if there is none of this name yet. */
  public Path write(String name, String text) {
    Path file = path.resolve(name);
    try {
      if (!Files.exists(file)) {
        file.toFile().deleteOnExit();
        Files.writeString(file, text);
      }
      return file;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    try (lock) {
      delete(path);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
