package io.setkeeper.remote;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/**
 * The file with the stack trace of the last unexpected error. It is in the cache directory. In a
 * state directory it would be taken for the file of somebody else.
 */
public final class ErrorLog {
  private ErrorLog() {}

  /**
   * Writes the stack trace.
   *
   * @return the file
   * @throws IOException if it can't be written
   */
  public static Path write(Exception error, Environment environment) throws IOException {
    Path directory = Files.createDirectories(environment.cacheHome());
    Path file = directory.resolve("error.log");
    try (PrintWriter log = new PrintWriter(Files.newBufferedWriter(file))) {
      log.println(Instant.now());
      error.printStackTrace(log);
    }
    return file;
  }
}
