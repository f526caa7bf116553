package io.setkeeper.image;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** The operations on directories and their contents. */
public final class Directories {
  private Directories() {}

  /** Returns everything in a directory, including the directory, in a fixed order. */
  public static List<Path> everything(Path directory) throws IOException {
    try (Stream<Path> paths = Files.walk(directory)) {
      return paths.sorted().toList();
    }
  }

  /** Copies a file and creates the directories that it needs. For a link, the target is copied. */
  public static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(to.resolveSibling("."));
    Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
  }

  /** Writes a text file and creates the directories that it needs. */
  public static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.resolveSibling("."));
    Files.writeString(file, text);
  }

  /** Sets the same modification time on everything in a directory. */
  public static void setAge(Path directory, Instant time) throws IOException {
    for (Path path : everything(directory)) {
      if (!Files.isSymbolicLink(path)) {
        Files.setLastModifiedTime(path, FileTime.from(time));
      }
    }
  }
}
