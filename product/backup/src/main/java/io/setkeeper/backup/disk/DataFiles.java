package io.setkeeper.backup.disk;

import io.setkeeper.repository.BackupFailure;
import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** The files in the data directory of a mongod. */
public final class DataFiles {
  /**
   * What a base backup of a locked mongod does not need. The lock comes after a checkpoint, so the
   * journal has nothing that the other files lack (measured).
   */
  private static final Set<String> LEFT_OUT =
      Set.of("journal", "diagnostic.data", "mongod.lock", "lost+found");

  /**
   * What a base backup can't do without. Anything else is left out if this process may not read it.
   */
  private static final Pattern OF_MONGOD = Pattern.compile(".*\\.wt|WiredTiger.*|storage\\.bson");

  private DataFiles() {}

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
            || (!OF_MONGOD.matcher(name).matches() && !Files.isReadable(file)));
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
