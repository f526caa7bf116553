package io.setkeeper.remote.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Entries of Secrets as temporary files, which only this user can read. The same text gets the same
 * file. Thread-safe.
 */
final class SecretFiles {
  /** The files last as long as the process, so all its users share them. */
  static final SecretFiles OF_PROCESS = new SecretFiles();

  private final Map<String, Path> files = new HashMap<>();

  private SecretFiles() {}

  /** The file with a text. It is deleted when the command ends. Empty if it can't be written. */
  synchronized Optional<Path> with(String text) {
    try {
      if (!files.containsKey(text)) {
        Path file = Files.createTempFile("setkeeper-", ".secret");
        // Not deleteOnExit: a verb that runs a user's command halts the JVM before that.
        Runtime.getRuntime().addShutdownHook(new Thread(file.toFile()::delete, "secret"));
        files.put(text, Files.writeString(file, text));
      }
      return Optional.ofNullable(files.get(text));
    } catch (IOException unwritable) {
      return Optional.empty();
    }
  }
}
