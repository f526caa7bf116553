package io.setkeeper.backup.disk;

import io.setkeeper.repository.BackupFailure;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The copy of a mongod's files in two passes, of which only the second needs the lock. The first
 * copies the files that mongod is not writing to. The second copies all others, and those that have
 * changed since.
 *
 * <p>Why a file of the first pass is that of the lock if its time is the same: its time was read
 * before its content, and was then 10 seconds older than that of the newest file. Both times come
 * from the file system's clock. So any later write has given the file a later time, however coarse
 * that clock is.
 */
public final class FileMirror {
  private static final Duration QUIET = Duration.ofSeconds(10);

  /** What is copied at once. A copy that must end does so after it, however large the file is. */
  private static final long PART = 16L * 1024 * 1024;

  private final Path from;
  private final Path to;
  private final Map<Path, Version> copied = new HashMap<>();
  private final Map<Path, Version> deferred = new TreeMap<>();

  /** Is asked before each part of a file whether the copy continues. */
  public interface Progress {
    boolean shouldContinue(long doneBytes, long allBytes);
  }

  private record Version(long size, FileTime modified, Optional<Object> inode) {
    static Version of(BasicFileAttributes file) {
      return new Version(file.size(), file.lastModifiedTime(), Optional.ofNullable(file.fileKey()));
    }
  }

  /**
   * @param to an empty directory
   */
  public FileMirror(Path from, Path to) {
    this.from = from;
    this.to = to;
  }

  /** Makes the first pass, while mongod works. Returns whether it is complete. */
  public boolean copyQuietFiles(Progress progress) {
    return copyQuiet(progress, false);
  }

  /** The same without the tables. */
  public boolean copyQuietMetadata(Progress progress) {
    return copyQuiet(progress, true);
  }

  private boolean copyQuiet(Progress progress, boolean defers) {
    try {
      Map<Path, Version> files = list();
      Instant newest =
          files.values().stream()
              .map(file -> file.modified().toInstant())
              .max(Comparator.naturalOrder())
              .orElse(Instant.EPOCH);
      files.values().removeIf(file -> file.modified().toInstant().plus(QUIET).isAfter(newest));
      files.keySet().removeAll(copied.keySet());
      files.entrySet().removeIf(it -> defers && isTable(it.getKey()));
      return copy(files, progress, true);
    } catch (IOException e) {
      throw failure(e);
    }
  }

  /** The bytes by which the second pass would let the copy grow. */
  public long missingBytes() {
    try {
      return Math.max(0, size(list()) - size(copied));
    } catch (IOException e) {
      throw failure(e);
    }
  }

  /** Makes the second pass, while mongod is locked. Returns whether the copy is complete. */
  public boolean copyChangedFiles(Progress progress) {
    return copyChanged(progress, false);
  }

  /** The same without the tables, which {@link #copyTables} copies after the lock. */
  public boolean copyMetadata(Progress progress) {
    return copyChanged(progress, true);
  }

  /**
   * Copies the remaining tables while mongod writes to them. Returns whether the copy has all but
   * the {@link #missingTables}. If not, the second pass can be repeated.
   *
   * <p>Why they have the data of the lock: the copied metadata names the lock's checkpoint, and
   * WiredTiger reads only the blocks of that one. It overwrites none of them before a later
   * checkpoint is complete, or it could not recover from a crash. A checkpoint is complete when it
   * has replaced {@code WiredTiger.turtle}. So the copy counts only if that file is unchanged after
   * the last byte was read.
   */
  public boolean copyTables(Progress progress) {
    try {
      // A table that was written meanwhile may have kept its time, so no later pass relies on it.
      deferred.replaceAll((_, it) -> new Version(it.size(), FileTime.fromMillis(0), it.inode()));
      return copy(
          deferred, (done, all) -> progress.shouldContinue(done, all) && hasSameCheckpoint(), true);
    } catch (IOException e) {
      throw failure(e);
    }
  }

  /** The tables of the lock that the copy lacks, with their sizes at that time. */
  public Map<String, Long> missingTables() {
    Map<String, Long> sizes = new TreeMap<>();
    deferred.forEach((name, file) -> {
      if (!copied.containsKey(name)) {
        sizes.put(name.toString(), file.size());
      }
    });
    return sizes;
  }

  /**
   * Removes tables that could not be read from the copied metadata, if mongod has deleted them all.
   * Returns whether it has.
   *
   * <p>Why the data of the lock does not need them: since 7.0, mongod deletes a table only when its
   * last checkpoint has the drop, or it could not recover from a crash. While that checkpoint is
   * the lock's, these are the leftovers of earlier drops. If the catalog still named one, mongod
   * would refuse the files.
   */
  public boolean leaveOut(Set<String> tables) {
    if (tables.isEmpty()) {
      return true;
    }
    TableList list = new TableList(to);
    if (!list.exists() || !tables.stream().map(from::resolve).allMatch(Files::notExists)) {
      return false;
    }
    try {
      list.remove(tables::contains);
      return true;
    } catch (IOException e) {
      throw failure(e);
    }
  }

  /** WiredTiger's own tables are among them. Its checkpoint covers them like any other. */
  private static boolean isTable(Path name) {
    return name.getNameCount() == 1 && name.toString().endsWith(".wt");
  }

  /** Whether the checkpoint of the copied metadata is still mongod's last one. */
  public boolean hasSameCheckpoint() {
    try {
      return Files.mismatch(from.resolve("WiredTiger.turtle"), to.resolve("WiredTiger.turtle")) < 0;
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private boolean copyChanged(Progress progress, boolean defers) {
    try {
      Map<Path, Version> files = list();
      for (Map.Entry<Path, Version> old : Map.copyOf(copied).entrySet()) {
        if (!files.remove(old.getKey(), old.getValue())) {
          Files.delete(to.resolve(old.getKey()));
          copied.remove(old.getKey());
        }
      }
      deferred.clear();
      files.forEach((name, file) -> {
        if (defers && isTable(name)) {
          deferred.put(name, file);
        }
      });
      files.keySet().removeAll(deferred.keySet());
      return copy(files, progress, false);
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private Map<Path, Version> list() throws IOException {
    Map<Path, Version> files = new TreeMap<>();
    DataFiles.forEach(from, (file, it) -> files.put(from.relativize(file), Version.of(it)));
    return files;
  }

  private static long size(Map<Path, Version> files) {
    return files.values().stream().mapToLong(Version::size).sum();
  }

  private boolean copy(Map<Path, Version> files, Progress progress, boolean mayChange)
      throws IOException {
    long all = size(files);
    long done = 0;
    for (Map.Entry<Path, Version> file : files.entrySet()) {
      long before = done;
      try {
        if (!copy(file.getKey(), (bytes, _) -> progress.shouldContinue(before + bytes, all))) {
          if (mayChange) {
            Files.delete(to.resolve(file.getKey()));
          }
          return false;
        }
        copied.put(file.getKey(), file.getValue());
      } catch (NoSuchFileException | Shortened changed) {
        if (!mayChange) {
          throw changed;
        }
        Files.deleteIfExists(to.resolve(file.getKey()));
      }
      done += file.getValue().size();
    }
    return progress.shouldContinue(all, all);
  }

  private boolean copy(Path name, Progress progress) throws IOException {
    Path copy = to.resolve(name);
    Files.createDirectories(copy.getParent());
    try (FileChannel in = FileChannel.open(from.resolve(name), LinkOption.NOFOLLOW_LINKS);
        FileChannel out =
            FileChannel.open(
                copy,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(
                    PosixFilePermissions.fromString("rw-------")))) {
      long size = in.size();
      long done = 0;
      while (done < size && progress.shouldContinue(done, size)) {
        long part = in.transferTo(done, Math.min(PART, size - done), out);
        if (part == 0) {
          throw new Shortened(name);
        }
        done += part;
      }
      return done == size;
    }
  }

  private BackupFailure failure(IOException e) {
    return new BackupFailure("the files in %s can't be copied: %s".formatted(from, e), e);
  }

  private static final class Shortened extends IOException {
    private static final long serialVersionUID = 1;

    Shortened(Path file) {
      super(file + " shrank while it was being copied");
    }
  }
}
