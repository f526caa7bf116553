package io.setkeeper.backup.disk;

import io.setkeeper.repository.BackupSettings;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The user who gets the files that root has seeded or restored.
 *
 * <p>In a container that starts as root, the official image's entry point runs mongod as the user
 * {@code mongodb}, and changes the files' owner only under {@code /data/db}. This process runs in
 * the same image, so it knows that user. A mongod that stays root can use anyone's files.
 *
 * @param user a name or a number; empty if the files keep their owner
 */
public record DataOwner(Optional<String> user) {
  /** What else a mongod leaves behind, and opens again. */
  private static final Set<String> OTHER_FILES =
      Set.of("journal", "mongod.lock", "_tmp", "rollback", "diagnostic.data");

  /** A process that is not root runs as mongod's user already. */
  public static DataOwner of(BackupSettings settings) {
    return new DataOwner(
        settings.dataOwner().filter(_ -> System.getProperty("user.name").equals("root")));
  }

  /**
   * Changes the owner of mongod's files in a directory. The directory keeps its own, as with an
   * initial sync.
   */
  public void takeOver(Path data) throws IOException {
    if (user.isEmpty()) {
      return;
    }
    try {
      UserPrincipal owner =
          data.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(user.get());
      for (Path file : list(data)) {
        if (DataFiles.isOfMongod(file)
            || OTHER_FILES.contains(String.valueOf(file.getFileName()))) {
          takeOver(file, owner);
        }
      }
    } catch (UserPrincipalNotFoundException | FileSystemException _) {
      // The image has no such user, or this root can't change owners, and neither can mongod's.
    }
  }

  private static void takeOver(Path file, UserPrincipal owner) throws IOException {
    if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
      for (Path inside : list(file)) {
        takeOver(inside, owner);
      }
    }
    Files.getFileAttributeView(file, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS)
        .setOwner(owner);
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.toList();
    }
  }
}
