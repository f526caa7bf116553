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
  public static void delete(Path folder) throws IOException {
    if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
      empty(folder);
      Files.delete(folder);
    }
  }

  /** Deletes everything in a directory. */
  public static void empty(Path folder) throws IOException {
    try (DirectoryStream<Path> stream = Files.newDirectoryStream(folder)) {
      if (!(stream instanceof SecureDirectoryStream<Path> secure)) {
        throw new IOException("This system has no safe way to delete the directory " + folder);
      }
      empty(secure);
    }
  }

  private static void empty(SecureDirectoryStream<Path> folder) throws IOException {
    for (Path name : names(folder)) {
      if (isFolder(folder, name)) {
        try (SecureDirectoryStream<Path> inner =
            folder.newDirectoryStream(name, LinkOption.NOFOLLOW_LINKS)) {
          empty(inner);
        }
        folder.deleteDirectory(name);
      } else {
        delete(folder, name);
      }
    }
  }

  /** The names are read first, because a deletion may disturb the reading. */
  private static List<Path> names(SecureDirectoryStream<Path> folder) throws IOException {
    List<Path> names = new ArrayList<>();
    try {
      folder.forEach(entry -> names.add(entry.getFileName()));
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
    return names;
  }

  private static boolean isFolder(SecureDirectoryStream<Path> folder, Path name)
      throws IOException {
    try {
      return folder
          .getFileAttributeView(name, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
          .readAttributes()
          .isDirectory();
    } catch (NoSuchFileException alreadyGone) {
      return false;
    }
  }

  private static void delete(SecureDirectoryStream<Path> folder, Path name) throws IOException {
    try {
      folder.deleteFile(name);
    } catch (NoSuchFileException alreadyGone) {
      // That was the aim.
    }
  }
}
