package io.setkeeper.remote.cluster;

import io.setkeeper.system.AtomicFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/** The entries of Secrets as files, in a {@link PrivateDirectory} on demand. Thread-safe. */
final class SecretFiles implements AutoCloseable {
  private Optional<PrivateDirectory> directory = Optional.empty();

  /** The file with a text, until this is closed. Empty if it can't be written. */
  synchronized Optional<Path> with(String text) {
    try {
      if (directory.isEmpty()) {
        directory = Optional.of(PrivateDirectory.create());
      }
      return Optional.of(directory.orElseThrow().write(name(text), text));
    } catch (UncheckedIOException unwritable) {
      return Optional.empty();
    }
  }

  /** The same in a lasting directory, which other processes may use at the same time. */
  static Optional<Path> in(Path lasting, String text) {
    Path file = lasting.resolve(name(text));
    try {
      if (!Files.exists(file)) {
        Path temporary = Files.createTempFile(Files.createDirectories(lasting), "", ".new");
        AtomicFile.replace(file, temporary, it -> Files.writeString(it, text));
      }
      return Optional.of(file);
    } catch (IOException unwritable) {
      return Optional.empty();
    }
  }

  /** The same text gets the same file. */
  private static String name(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
  }

  @Override
  public synchronized void close() {
    directory.ifPresent(PrivateDirectory::close);
    directory = Optional.empty();
  }
}
