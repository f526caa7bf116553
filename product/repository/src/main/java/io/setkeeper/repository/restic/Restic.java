package io.setkeeper.repository.restic;

import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.restic.ResticRun.Result;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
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
 * @param patience the limits of a run, by its arguments
 * @param hasStrictListings whether a listing fails if restic skips a snapshot
 */
record Restic(
    List<String> program,
    Map<String, String> environment,
    boolean seesAll,
    Listener listener,
    Function<List<String>, ResticTimeouts> patience,
    boolean hasStrictListings) {
  static final String LOCKED = "already locked";
  private static final String UNUSABLE = "the repository can't be used: ";
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /** The usual wait for the lock of another process. */
  static final Duration LOCK_WAIT = Duration.ofMinutes(2);

  /** A lock of a few seconds is no news. */
  private static final int ATTEMPTS_TO_TELL = 5;

  /** A process renews its lock every 5 minutes, and restic ignores a lock of this age. */
  private static final Duration ABANDONED = Duration.ofMinutes(30);

  /** The exit code of a backup that has saved a snapshot, but could not read all files. */
  private static final int INCOMPLETE = 3;

  /** The exit code if there is no repository (source: cmd/restic/main.go, from 0.17 on). */
  private static final int NO_REPOSITORY = 10;

  /** What older versions say then, but also if the repository can't be reached (measured). */
  private static final String NOT_OPENED = "unable to open config file";

  /** What {@code init} says if there is a repository. */
  private static final Pattern EXISTS = Pattern.compile("already (exists|initialized)");

  /** What it says while another process is creating the bucket or the repository. */
  private static final Pattern IN_CREATION =
      Pattern.compile("already (contains keys|own it)|conflicting conditional operation");

  /** A status line every 5 seconds. restic would print up to 60 a second. */
  private static final String STATUS_RATE = "0.2";

  /** The way in which an attempt's output is read. */
  private interface Reading<T> {
    Result<T> of(ResticRun run) throws InterruptedException;
  }

  Restic(List<String> program, Map<String, String> environment, boolean seesAll) {
    this(
        program,
        environment,
        seesAll,
        Listener.LOGGING,
        arguments -> ResticTimeouts.with(arguments, environment),
        false);
  }

  Restic {
    program = List.copyOf(program);
    environment = Map.copyOf(environment);
  }

  /**
   * Runs a command. If another process has locked the repository, it tries again for two minutes.
   *
   * @param directory the working directory
   * @return the last lines of the standard output, without those on the progress
   * @throws BackupFailure if restic fails, with its own reason
   */
  String run(Path directory, List<String> arguments) throws InterruptedException {
    return run(directory, arguments, LOCK_WAIT);
  }

  /** The same with another wait for a lock. */
  String run(Path directory, List<String> arguments, Duration wait) throws InterruptedException {
    return output(directory, whenUnlocked(directory, arguments, ResticRun::text, wait));
  }

  /** Runs {@code backup}, and accepts a snapshot without the files that restic could not read. */
  String runIncomplete(Path directory, List<String> arguments, Duration wait)
      throws InterruptedException {
    return output(
        directory, whenUnlocked(directory, arguments, it -> it.accepting(INCOMPLETE).text(), wait));
  }

  /**
   * Runs a command that must be able to delete files. restic only warns if the storage refuses
   * that.
   */
  String delete(Path directory, List<String> arguments) throws InterruptedException {
    Result<String> result = whenUnlocked(directory, arguments, ResticRun::text, LOCK_WAIT);
    if (ResticErrors.isDeletionRefused(result.errors())) {
      throw new BackupFailure(
          "the storage refuses to delete files, so the repository keeps growing and slowing down. Allow deletions, such as s3:DeleteObject or storage.objects.delete (docs/backup/configure.md#retention)");
    }
    return output(directory, result);
  }

  /** The same program with another listener. */
  Restic telling(Listener other) {
    return new Restic(program, environment, seesAll, other, patience, hasStrictListings);
  }

  Restic withStrictListings() {
    return new Restic(program, environment, seesAll, listener, patience, true);
  }

  /**
   * Runs a command that only reads. A repository that is full or read-only takes no lock, and
   * neither does one that a prune has locked, whose pod may have died. It is read without one.
   *
   * <p>Why this is safe: restic checks all that it reads against its hash. A prune can make the
   * read fail, but can't change its result. Then the read is repeated with a lock.
   */
  String read(Path directory, List<String> arguments) throws InterruptedException {
    return readWith(directory, arguments, ResticRun::text);
  }

  /** Runs a command that only reads, and whose output can have any size. */
  <T> T read(Path directory, List<String> arguments, Output<T> reader) throws InterruptedException {
    return readWith(directory, arguments, run -> checkSkipped(run.stream(reader)));
  }

  /** restic exits with code 0 even if it can't load a snapshot, or the list of snapshots. */
  private <T> Result<T> checkSkipped(Result<T> result) {
    Optional<String> skipped =
        result.output().flatMap(_ -> ResticErrors.skippedSnapshot(result.errors()));
    if (skipped.isPresent() && hasStrictListings) {
      return new Result<>(
          1, Optional.empty(), "the list of snapshots is incomplete: " + skipped.get());
    }
    skipped.ifPresent(
        why -> listener.progress().accept("Warning: restic skipped a snapshot: " + why));
    return result;
  }

  private <T> T readWith(Path directory, List<String> arguments, Reading<T> reading)
      throws InterruptedException {
    List<String> unlocked = Stream.concat(arguments.stream(), Stream.of("--no-lock")).toList();
    if (Boolean.parseBoolean(environment.get(Repository.READ_ONLY))) {
      // The lock of a laptop that falls asleep would keep the owner from deleting old data.
      return output(directory, reading.of(start(directory, unlocked)));
    }
    Result<T> result = reading.of(start(directory, arguments));
    boolean isLocked = isLocked(result);
    if (isLocked || (result.exitCode() != 0 && result.errors().contains(ResticErrors.NO_LOCK))) {
      result = reading.of(start(directory, unlocked));
    }
    return output(
        directory,
        result.exitCode() != 0 && isLocked
            ? whenUnlocked(directory, arguments, reading, LOCK_WAIT)
            : result);
  }

  private <T> Result<T> whenUnlocked(
      Path directory, List<String> arguments, Reading<T> reading, Duration wait)
      throws InterruptedException {
    Result<T> result = reading.of(start(directory, arguments));
    for (long i = 1; i < wait.dividedBy(PAUSE) && isLocked(result); i++) {
      if (i == ATTEMPTS_TO_TELL) {
        listener.delay().accept("another process has locked it, such as one that deletes old data");
      }
      if (seesAll || areLocksAbandoned(directory)) {
        // This removes only the locks of processes that were killed.
        var _ = once(directory, List.of("unlock"));
      }
      Thread.sleep(i == 1 ? Duration.ZERO : PAUSE);
      result = reading.of(start(directory, arguments));
    }
    return result;
  }

  private static boolean isLocked(Result<?> result) {
    return result.exitCode() != 0 && result.errors().contains(LOCKED);
  }

  private <T> T output(Path directory, Result<T> result) throws InterruptedException {
    if (result.output().isPresent()) {
      return result.output().get();
    }
    // An old restic ignores a variable that it does not know, and fails for another reason.
    ResticVariables variables = new ResticVariables(environment);
    Optional<String> tooOld =
        variables.dependOnRelease()
            ? once(directory, List.of("version")).output().flatMap(variables::tooOld)
            : Optional.empty();
    Optional<String> mistake = ResticErrors.mistake(result.errors());
    if (mistake.isPresent() && tooOld.isEmpty()) {
      throw BackupFailure.withRemedy(
          UNUSABLE
              + mistake
                  .filter(StorageErrors.NO_AWS_CREDENTIALS::equals)
                  .flatMap(_ -> variables.refusedIdentity())
                  .orElse(mistake.get()));
    }
    String reason = ResticErrors.summary(result.errors(), result.exitCode());
    throw new BackupFailure(
        UNUSABLE + tooOld.map(remedy -> remedy + ". restic says: " + reason).orElse(reason));
  }

  /**
   * Whether every lock is too old to be in use. {@code unlock} also removes a new one if it has the
   * name of this host and the number of a process that is not here. But pods of two namespaces can
   * have the same name, and then it would be the lock of a process that runs.
   */
  private boolean areLocksAbandoned(Path directory) throws InterruptedException {
    return areAllLocks(directory, Restic::isAbandoned);
  }

  /** Whether there are locks, and the JSON of each one meets a condition. */
  boolean areAllLocks(Path directory, Predicate<String> condition) throws InterruptedException {
    List<String> ids =
        once(directory, List.of("list", "locks", "--no-lock")).output().orElse("").lines().toList();
    for (String id : ids) {
      Result<String> lock = once(directory, List.of("cat", "lock", id, "--no-lock"));
      if (lock.output().filter(condition).isEmpty()) {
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
   * @return whether it exists now. Another set of a sharded cluster may have just created it
   * @throws BackupFailure if it can't be created
   */
  boolean createIfMissing(Path directory) throws InterruptedException {
    return createIfMissing(directory, () -> once(directory, List.of("init")));
  }

  /** A run of {@code restic init}. */
  interface Creation {
    Result<String> run() throws InterruptedException;
  }

  boolean createIfMissing(Path directory, Creation creation) throws InterruptedException {
    Result<String> seen = once(directory, List.of("cat", "config"));
    if (seen.exitCode() != NO_REPOSITORY
        && !seen.errors().contains(NOT_OPENED)
        && !ResticErrors.lacksBucket(seen.errors())) {
      return seen.exitCode() == 0;
    }
    Result<String> created = creation.run();
    if (IN_CREATION.matcher(created.errors()).find()) {
      Thread.sleep(StrayKeys.OTHER_CREATION);
      created = creation.run();
    }
    if (!EXISTS.matcher(created.errors()).find()) {
      var _ = output(directory, created);
    }
    if (created.exitCode() == 0) {
      Thread.sleep(StrayKeys.OTHER_CREATION);
      new StrayKeys(this, directory).remove();
    }
    return true;
  }

  /** Runs a command once. Any exit code is a result. */
  Result<String> once(Path directory, List<String> arguments) throws InterruptedException {
    return start(directory, arguments).text();
  }

  /** The same, while a reader sees every line of the standard error. */
  Result<String> once(Path directory, List<String> arguments, Consumer<String> errors)
      throws InterruptedException {
    return start(directory, arguments).text(errors);
  }

  private ResticRun start(Path directory, List<String> arguments) {
    List<String> command = new ArrayList<>(program);
    command.addAll(arguments);
    command.addAll(new ResticVariables(environment).options());
    command.addAll(new RepositoryVariables(environment).options().arguments());
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().clear();
    builder.environment().putAll(environment);
    builder.environment().keySet().removeAll(ResticVariables.OPTIONS.keySet());
    builder.environment().put("RESTIC_PROGRESS_FPS", STATUS_RATE);
    return new ResticRun(
        builder, new Activity(arguments.getFirst(), patience.apply(arguments), listener));
  }
}
