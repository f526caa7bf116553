package io.setkeeper.server.seed;

import com.mongodb.MongoBulkWriteException;
import com.mongodb.MongoCommandException;
import com.mongodb.MongoException;
import io.setkeeper.remote.CommandException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import org.bson.BSONException;

/** The message for a seed file that can't be loaded. */
final class SeedFailure {
  private SeedFailure() {}

  /** Work that reads one file. */
  @FunctionalInterface
  interface Work<E extends Exception> {
    void run() throws IOException, E;
  }

  /**
   * Does the work.
   *
   * @throws CommandException that names the file, if it is invalid or MongoDB rejects it
   */
  static <E extends Exception> void blaming(Path file, String remedy, Work<E> work) throws E {
    try {
      work.run();
    } catch (IOException | MongoException | BSONException | IllegalArgumentException e) {
      throw of(file, e, remedy);
    }
  }

  static CommandException of(Path file, Exception cause, String remedy) {
    return new CommandException(
        "The seed data in %s can't be loaded: %.400s".formatted(file, reason(cause)), remedy);
  }

  /** The driver's own messages have the server's whole reply. */
  static String reason(Exception failure) {
    return switch (failure) {
      case MongoCommandException e ->
          e.getErrorMessage().replaceFirst("(?s).*:: caused by :: ", "");
      case MongoBulkWriteException e when !e.getWriteErrors().isEmpty() ->
          e.getWriteErrors().getFirst().getMessage();
      case FileSystemException _ -> "it is missing, or not readable";
      default -> String.valueOf(failure.getMessage());
    };
  }
}
