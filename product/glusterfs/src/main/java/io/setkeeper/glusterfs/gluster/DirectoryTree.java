package io.setkeeper.glusterfs.gluster;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributeView;
import java.util.ArrayList;
import java.util.List;

/**
 * The deletion of a directory's content.
 *
 * <p>It never leaves the directory, even if somebody replaces a subdirectory by a link meanwhile:
 * each step is relative to an open directory and refuses links (openat with O_NOFOLLOW). A link is
 * deleted, and what it leads to stays.
 */
public final class DirectoryTree {
  private DirectoryTree() {}

  /** Deletes a directory with its content, if it exists. */
  public static void delete(Path directory) throws IOException {
    if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
      empty(directory);
      Files.delete(directory);
    }
  }

  /** Deletes everything in a directory. */
  public static void empty(Path directory) throws IOException {
    try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory)) {
      if (!(stream instanceof SecureDirectoryStream<Path> secure)) {
        throw new IOException("This system has no safe way to delete the directory " + directory);
      }
      empty(secure);
    }
  }

  private static void empty(SecureDirectoryStream<Path> directory) throws IOException {
    for (Path name : names(directory)) {
      if (isDirectory(directory, name)) {
        try (SecureDirectoryStream<Path> inner =
            directory.newDirectoryStream(name, LinkOption.NOFOLLOW_LINKS)) {
          empty(inner);
        }
        directory.deleteDirectory(name);
      } else {
        delete(directory, name);
      }
    }
  }

  /** The names are read first, because a deletion may disturb the reading. */
  private static List<Path> names(SecureDirectoryStream<Path> directory) throws IOException {
    List<Path> names = new ArrayList<>();
    try {
      directory.forEach(entry -> names.add(entry.getFileName()));
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
    return names;
  }

  private static boolean isDirectory(SecureDirectoryStream<Path> directory, Path name)
      throws IOException {
    try {
      return directory
          .getFileAttributeView(name, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
          .readAttributes()
          .isDirectory();
    } catch (NoSuchFileException alreadyGone) {
      return false;
    }
  }

  private static void delete(SecureDirectoryStream<Path> directory, Path name) throws IOException {
    try {
      directory.deleteFile(name);
    } catch (NoSuchFileException alreadyGone) {
      // That was the aim.
    }
  }
}
