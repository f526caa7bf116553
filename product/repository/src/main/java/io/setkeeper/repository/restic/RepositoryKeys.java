package io.setkeeper.repository.restic;

import io.setkeeper.repository.BackupFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bson.BsonDocument;

/**
 * The passwords of a repository. Each is a key file that encrypts the same master key, so a change
 * rewrites no data. Both changes can be repeated.
 *
 * @param variables open the repository. restic never removes the key with which it has done so
 * @param directory a directory for restic's cache and temporary files
 */
public record RepositoryKeys(RepositoryVariables variables, Path directory) {
  /** The words in a failure while another process has a lock. */
  public static final String LOCKED = Restic.LOCKED;

  private static final Duration LOCK_WAIT = Duration.ofSeconds(15);

  /** Adds a password, and checks that it opens the repository. */
  public void add(String password) throws InterruptedException {
    if (keyOf(password).isPresent()) {
      return;
    }
    try {
      Path file = Files.createTempFile(directory, "key", "");
      try {
        Files.writeString(file, password);
        run("key", "add", "--new-password-file", file.toString());
      } finally {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new BackupFailure("the directory %s can't be used: %s".formatted(directory, e), e);
    }
    if (keyOf(password).isEmpty()) {
      throw new BackupFailure("the new password does not open the repository");
    }
  }

  /** Removes all keys of a password. */
  public void remove(String password) throws InterruptedException {
    for (Optional<String> key = keyOf(password); key.isPresent(); key = keyOf(password)) {
      run("key", "remove", key.get());
    }
  }

  private void run(String... arguments) throws InterruptedException {
    var _ =
        new Repository(variables.all(), "", directory)
            .restic()
            .run(directory, List.of(arguments), LOCK_WAIT);
  }

  private Optional<String> keyOf(String password) throws InterruptedException {
    try {
      return Optional.of(
          new Repository(variables.withPassword(password).all(), "", directory)
              .read(List.of("key", "list", "--json", "--no-lock"), RepositoryKeys::current));
    } catch (BackupFailure e) {
      if (String.valueOf(e.getMessage()).contains("wrong password")) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private static String current(InputStream json) throws IOException {
    List<BsonDocument> keys = new ArrayList<>();
    JsonObjects.read(json, keys::add);
    return keys.stream()
        .filter(it -> it.getBoolean("current").getValue())
        .map(it -> it.getString("id").getValue())
        .findFirst()
        .orElseThrow(() -> new IOException("it lacks the current key"));
  }
}
