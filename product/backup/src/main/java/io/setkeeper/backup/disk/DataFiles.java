package io.setkeeper.backup.disk;

import io.setkeeper.repository.BackupFailure;
import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files in the data directory of a mongod. */
public final class DataFiles {
  /** What a new volume can have. */
  public static final Set<String> OF_THE_FILE_SYSTEM =
      Set.of("lost+found", ".snapshot", ".trashcan", ".zfs");

  /**
   * What MongoDB's image leaves in a data directory. In {@code /data}, its volumes are mount
   * points, which can't be deleted. {@code /data/db} is its {@code HOME}, where shells keep their
   * history.
   */
  private static final Set<String> OF_THE_IMAGE =
      Set.of("db", "configdb", ".mongodb", ".dbshell", ".mongorc.js", ".bash_history");

  /**
   * The subdirectory in which a member is seeded. With this prefix, a restore takes it for no data.
   */
  public static final String SEED = "setkeeper-restore-seed";

  /**
   * What a base backup of a locked mongod does not need. The lock comes after a checkpoint, so the
   * journal has nothing that the other files lack (measured). Sorts and index builds spill into
   * {@code _tmp}, also under the lock, and an index build of a base backup starts again.
   */
  private static final Set<String> LEFT_OUT =
      Set.of("journal", "diagnostic.data", "_tmp", "mongod.lock", "lost+found", SEED);

  /** WiredTiger reads options from them, which can name a library to load. mongod needs neither. */
  private static final Set<String> CONFIGURATION =
      Set.of("WiredTiger.config", "WiredTiger.basecfg");

  /**
   * What a base backup can't do without. Anything else is left out if this process may not read it.
   */
  private static final Pattern OF_MONGOD = Pattern.compile(".*\\.wt|WiredTiger.*|storage\\.bson");

  private DataFiles() {}

  /** Whether a file has data or metadata of the storage engine. */
  public static boolean isOfMongod(Path file) {
    return OF_MONGOD.matcher(String.valueOf(file.getFileName())).matches();
  }

  /**
   * Whether the image has left a file. A directory with tables is a database, whatever its name.
   */
  public static boolean isOfTheImage(Path file) {
    try {
      return OF_THE_IMAGE.contains(String.valueOf(file.getFileName()))
          && (!Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)
              || list(file).stream().noneMatch(DataFiles::isOfMongod));
    } catch (IOException unreadable) {
      return true;
    }
  }

  /** Visits the files that a base backup has. The mongod may be using them, and deleting some. */
  static void forEach(Path from, BiConsumer<Path, BasicFileAttributes> visit) throws IOException {
    Files.walkFileTree(
        from,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            return isLeftOut(from, directory)
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (attributes.isRegularFile() && !isLeftOut(from, file)) {
              visit.accept(file, attributes);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
            if (isLeftOut(from, file) || (e instanceof NoSuchFileException && !file.equals(from))) {
              return FileVisitResult.CONTINUE;
            }
            throw e;
          }
        });
  }

  /** Whether a base backup of a data directory does not have a file. */
  static boolean isLeftOut(Path from, Path file) {
    String name = String.valueOf(file.getFileName());
    return from.equals(file.getParent())
        && (LEFT_OUT.contains(name)
            || CONFIGURATION.contains(name)
            || isOfTheImage(file)
            || (!isOfMongod(file) && !Files.isReadable(file)));
  }

  /**
   * Deletes what would let copied files control the mongod that opens them: its configuration,
   * links to files outside, and pipes or devices. A backup of another version, a forged one or a
   * VolumeSnapshot can contain these.
   */
  public static void disarm(Path files) throws IOException {
    for (Path file : list(files)) {
      String name = String.valueOf(file.getFileName());
      if (CONFIGURATION.contains(name)) {
        FileTree.delete(file);
      } else if (!isOfTheFileSystem(file)) {
        deleteSpecialFiles(file);
      }
    }
  }

  /** Whether {@link #disarm} would delete something that a member's owner has put there. */
  public static boolean isCustomized(Path files) throws IOException {
    return list(files).stream()
        .anyMatch(it -> Files.isSymbolicLink(it) || it.endsWith("WiredTiger.config"));
  }

  /** A backup can contain these names, too, but its files all have the same owner. */
  private static boolean isOfTheFileSystem(Path file) throws IOException {
    if (!OF_THE_FILE_SYSTEM.contains(String.valueOf(file.getFileName()))
        || !Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
      return false;
    }
    Path copied = file.resolveSibling("WiredTiger");
    return !Files.exists(copied, LinkOption.NOFOLLOW_LINKS)
        || !Files.getOwner(file).equals(Files.getOwner(copied, LinkOption.NOFOLLOW_LINKS));
  }

  private static void deleteSpecialFiles(Path file) throws IOException {
    if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
      for (Path inside : list(file)) {
        deleteSpecialFiles(inside);
      }
    } else if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      Files.deleteIfExists(file);
    }
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }

  /** Makes an empty directory, whatever was there. */
  public static Path empty(Path directory) {
    try {
      FileTree.delete(directory);
      return Files.createDirectories(directory);
    } catch (IOException e) {
      throw new BackupFailure("the directory %s can't be used: %s".formatted(directory, e), e);
    }
  }
}
