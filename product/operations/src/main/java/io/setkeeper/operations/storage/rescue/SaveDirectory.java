package io.setkeeper.operations.storage.rescue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * The local directory for what is saved from volumes. That is users' documents, so only its owner
 * can enter it, and Git ignores it.
 *
 * @param parent the user's choice, which may be a repository's, and keeps its mode
 */
public record SaveDirectory(Path parent) {
  static SaveDirectory current() {
    return new SaveDirectory(Path.of("."));
  }

  public Path path() {
    return parent.toAbsolutePath().normalize().resolve("setkeeper-saved");
  }

  /** Creates it if it is missing, and returns its path. */
  public Path create() throws IOException {
    Path path = path();
    if (!Files.isDirectory(path)) {
      Files.createDirectories(parent);
      Files.createDirectory(
          path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
    Files.writeString(path.resolve(".gitignore"), "*\n");
    return path;
  }
}
