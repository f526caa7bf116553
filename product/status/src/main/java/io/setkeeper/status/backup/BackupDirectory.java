package io.setkeeper.status.backup;

import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.restic.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The directory with the backups of a sandbox. It is a repository of restic, with its password in a
 * file of its own. So it can be used as long as it exists, also after the sandbox was deleted.
 *
 * @param path an absolute path
 */
public record BackupDirectory(Path path) {
  public static final String ADDRESS = "RESTIC_REPOSITORY";
  private static final String PASSWORD_FILE = "RESTIC_PASSWORD_FILE";
  private static final String RESTIC = "restic";

  /** The variables by which restic finds the repository. */
  Map<String, String> variables() {
    return Map.of(ADDRESS, path.toString(), PASSWORD_FILE, password().toString());
  }

  /** The variables of a backup container that copies the data into this directory so often. */
  public Map<String, String> variables(Duration every) {
    Map<String, String> all = new HashMap<>(variables());
    all.put(BackupSettings.EVERY, every.toString());
    return all;
  }

  private Path password() {
    return path.resolve("password");
  }

  /**
   * Creates what is missing.
   *
   * @throws CommandException if it can't be used
   */
  public void prepare(Environment environment) throws InterruptedException {
    if (environment.onPath(RESTIC).isEmpty()) {
      throw new CommandException(
          "--backup needs restic, which is not on the PATH",
          "Install it: apt-get install restic, or brew install restic");
    }
    try {
      Files.createDirectories(path);
      if (!Files.exists(path.resolve("config"))) {
        checkEmpty();
        Files.writeString(
            Files.createFile(
                password(),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))),
            UUID.randomUUID() + "\n");
        repository("", environment).create();
      }
    } catch (IOException e) {
      throw new CommandException(
          "The directory %s can't be used for backups: %s".formatted(path, e),
          "Choose another directory: --backup DIR");
    } catch (BackupFailure e) {
      throw refusal(e);
    }
  }

  /** A start that was interrupted may have left the password. */
  private void checkEmpty() throws IOException {
    try (Stream<Path> files = Files.list(path)) {
      List<Path> others = files.filter(file -> !file.equals(password())).toList();
      if (!others.isEmpty()) {
        throw new CommandException(
            "The directory %s has files, but no backups".formatted(path),
            "Choose an empty or new directory: --backup DIR");
      }
    }
    Files.deleteIfExists(password());
  }

  /**
   * The repository.
   *
   * @param of the StatefulSet, as {@code namespace/name}
   */
  public Repository repository(String of, Environment environment) {
    Map<String, String> all = new HashMap<>(environment.variables());
    all.putAll(variables());
    return new Repository(all, of, environment.cacheHome().resolve(RESTIC));
  }

  /** The repository for reading, with the directory's own password. */
  public DirectRepositoryReader open(Environment environment) throws InterruptedException {
    Map<String, String> variables = new HashMap<>(environment.variables());
    variables.keySet().removeIf(name -> name.startsWith("RESTIC_PASSWORD"));
    return new DirectRepositoryReader(path.toString(), new Environment(variables));
  }

  /** The message for the user if the repository can't be used. */
  public CommandException refusal(BackupFailure e) {
    return new CommandException(
        "%s: %s".formatted(path, e.getMessage()),
        "Test it: restic -r %s --password-file %s check".formatted(path, password()));
  }
}
