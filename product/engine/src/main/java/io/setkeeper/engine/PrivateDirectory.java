package io.setkeeper.engine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * A temporary directory for files from Secrets, which only this user can read. It is deleted when
 * it is closed, and also if the user ends the command before.
 */
public record PrivateDirectory(Path path) implements AutoCloseable {
  /** Creates the directory. */
  public static PrivateDirectory create() {
    try {
      Path path = Files.createTempDirectory("setkeeper-tls-");
      path.toFile().deleteOnExit();
      return new PrivateDirectory(path);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes a file, if there is none of this name yet. */
  public Path write(String name, String text) {
    Path file = path.resolve(name);
    try {
      if (!Files.exists(file)) {
        file.toFile().deleteOnExit();
        Files.writeString(file, text);
      }
      return file;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    try (Stream<Path> files = Files.list(path)) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
      Files.delete(path);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
