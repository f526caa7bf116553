package io.setkeeper.backup.disk;

import io.setkeeper.repository.BackupFailure;
import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The files of a member on a volume that was made from a snapshot. They may be changed. */
public final class SnapshotFiles {
  private static final String OWN = "setkeeper-snapshot";

  private SnapshotFiles() {}

  /**
   * Moves the files that a base backup has into a new directory, and deletes the member's journal.
   * Then there is room for the restore test's directory beside that one.
   *
   * @param data the member's data directory on that volume
   * @return the new directory
   */
  public static Path gather(Path data) {
    Path files = DataFiles.empty(DataFiles.empty(data.resolve(OWN)).resolve("copy"));
    try (Stream<Path> all = Files.list(data)) {
      for (Path file : all.toList()) {
        if (!DataFiles.isLeftOut(data, file) && !file.endsWith(OWN)) {
          Files.move(file, files.resolve(data.relativize(file)));
        }
      }
      FileTree.delete(data.resolve("journal"));
      return files;
    } catch (IOException e) {
      throw new BackupFailure("the files in %s can't be moved: %s".formatted(data, e), e);
    }
  }
}
