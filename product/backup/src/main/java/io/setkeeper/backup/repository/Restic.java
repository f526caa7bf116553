package io.setkeeper.backup.repository;

import io.setkeeper.backup.BackupFailure;
import io.setkeeper.system.Subprocess;
import io.setkeeper.system.Subprocess.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.BsonInvalidOperationException;
import org.bson.json.JsonParseException;

/**
 * The program restic. It reads the repository's address, password and credentials from the
 * environment, so none of them is in a command line or a log.
 *
 * @param program the command without its arguments
 * @param environment replaces the environment of this process
 * @param seesAll whether every process that uses the repository runs on this machine, as in a
 *     sandbox
 */
record Restic(List<String> program, Map<String, String> environment, boolean seesAll) {
  private static final String LOCKED = "already locked";
  private static final Duration PAUSE = Duration.ofSeconds(5);
  private static final int ATTEMPTS = 24;

  /** A process renews its lock every 5 minutes, and restic ignores a lock of this age. */
  private static final Duration ABANDONED = Duration.ofMinutes(30);

  /** The exit code if there is no repository (source: cmd/restic/main.go, from 0.17 on). */
  private static final int NO_REPOSITORY = 10;

  /** What older versions say then, but also if the repository can't be reached (measured). */
  private static final String NOT_OPENED = "unable to open config file";

  private static final String NO_LOCK = "unable to create lock";

  Restic {
    program = List.copyOf(program);
    environment = Map.copyOf(environment);
  }

  /**
   * Runs a command. If another process has locked the repository, it tries again for two minutes.
   *
   * @param folder the working directory
   * @return the standard output
   * @throws BackupFailure if restic fails, with its own reason
   */
  String run(Path folder, List<String> arguments) throws InterruptedException {
    return output(whenUnlocked(folder, arguments));
  }

  /**
   * Runs a command that only reads. A repository that is full or read-only takes no lock, and
   * neither does one that a prune has locked, whose pod may have died. It is read without one.
   *
   * <p>Why this is safe: restic checks all that it reads against its hash. A prune can make the
   * read fail, but can't change its result. Then the read is repeated with a lock.
   */
  String read(Path folder, List<String> arguments) throws InterruptedException {
    Result result = once(folder, arguments);
    boolean isLocked = result.errors().contains(LOCKED);
    if (result.exitCode() != 0 && (isLocked || result.errors().contains(NO_LOCK))) {
      result = once(folder, Stream.concat(arguments.stream(), Stream.of("--no-lock")).toList());
    }
    return result.exitCode() != 0 && isLocked ? run(folder, arguments) : output(result);
  }

  private Result whenUnlocked(Path folder, List<String> arguments) throws InterruptedException {
    Result result = once(folder, arguments);
    for (int i = 1; i < ATTEMPTS && result.errors().contains(LOCKED); i++) {
      if (seesAll || areLocksAbandoned(folder)) {
        // This removes only the locks of processes that were killed.
        var _ = once(folder, List.of("unlock"));
      }
      Thread.sleep(i == 1 ? Duration.ZERO : PAUSE);
      result = once(folder, arguments);
    }
    return result;
  }

  private static String output(Result result) {
    if (result.exitCode() != 0) {
      throw new BackupFailure(
          "the repository can't be used: "
              + ResticErrors.reason(result.errors(), result.exitCode()));
    }
    return result.output();
  }

  /**
   * Whether every lock is too old to be in use. {@code unlock} also removes a new one if it has the
   * name of this host and the number of a process that is not here. But pods of two namespaces can
   * have the same name, and then it would be the lock of a process that runs.
   */
  private boolean areLocksAbandoned(Path folder) throws InterruptedException {
    List<String> ids =
        once(folder, List.of("list", "locks", "--no-lock")).output().lines().toList();
    for (String id : ids) {
      Result lock = once(folder, List.of("cat", "lock", id, "--no-lock"));
      if (lock.exitCode() != 0 || !isAbandoned(lock.output())) {
        return false;
      }
    }
    return !ids.isEmpty();
  }

  private static boolean isAbandoned(String lock) {
    try {
      String time = BsonDocument.parse(lock).getString("time").getValue();
      return OffsetDateTime.parse(time).toInstant().plus(ABANDONED).isBefore(Instant.now());
    } catch (JsonParseException | BsonInvalidOperationException | DateTimeParseException unknown) {
      return false;
    }
  }

  /**
   * Creates the repository if it does not exist. If it can't be reached, or has another password,
   * nothing happens: restic itself creates none then, and never over another (measured).
   *
   * @return whether it was created
   */
  boolean createIfMissing(Path folder) throws InterruptedException {
    Result seen = once(folder, List.of("cat", "config"));
    return (seen.exitCode() == NO_REPOSITORY || seen.errors().contains(NOT_OPENED))
        && once(folder, List.of("init")).exitCode() == 0;
  }

  private Result once(Path folder, List<String> arguments) throws InterruptedException {
    List<String> command = new ArrayList<>(program);
    command.addAll(arguments);
    try {
      // With SIGTERM, restic can remove its lock.
      return new Subprocess(command)
          .in(folder)
          .environment(environment)
          .separateErrors()
          .terminateOnInterrupt()
          .run();
    } catch (IOException e) {
      throw new BackupFailure("restic can't be run: " + e.getMessage(), e);
    }
  }
}
