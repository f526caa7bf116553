package io.setkeeper.repository.restic;

import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.restic.ResticRun.Result;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The repair of a repository that two processes have created at once.
 *
 * <p>{@code restic init} takes no lock. Each process writes a key and then the config, so the last
 * config stays with both keys. restic takes the first key that fits the password, and fails if that
 * is the other one (measured).
 *
 * <p>Why this is safe: only a process that has just created the repository does it, before it saves
 * anything. It removes a key only if that key fits the password and does not open the config, and
 * restic removes it only with a key that does.
 */
record StrayKeys(Restic restic, Path directory) {
  private static final Logger LOG = LoggerFactory.getLogger(StrayKeys.class);

  /** The time in which a creation that has begun beside this one writes its key and its config. */
  static final Duration OTHER_CREATION = Duration.ofSeconds(3);

  /** Of 4,096 pairs of keys, one has names that begin with the same three digits. */
  private static final int LONGEST_HINT = 3;

  /** Removes the keys that don't belong to the config. The next command shows if one is left. */
  void remove() throws InterruptedException {
    Result<String> first = keys("");
    if (first.output().isPresent()) {
      remove(first.output().get(), "");
      return;
    }
    for (String hint :
        ResticErrors.strayKey(first.errors()).map(StrayKeys::hints).orElse(List.of())) {
      Optional<String> keys = keys(hint).output();
      if (keys.isPresent()) {
        remove(keys.get(), hint);
        return;
      }
    }
  }

  /** The beginnings of other names. restic lists no keys until one of them opens the config. */
  private static List<String> hints(String stray) {
    List<String> hints = new ArrayList<>();
    for (int same = 0; same < LONGEST_HINT; same++) {
      for (int digit = 0; digit < 16; digit++) {
        hints.add(stray.substring(0, same) + Integer.toHexString(digit));
      }
    }
    return hints;
  }

  private void remove(String listed, String hint) throws InterruptedException {
    List<String> keys = listed.lines().toList();
    for (String key : keys.size() > 1 ? keys : List.<String>of()) {
      if (ResticErrors.strayKey(keys(key).errors()).filter(key::startsWith).isPresent()) {
        try {
          var _ = restic.run(directory, List.of("key", "remove", key, "--key-hint=" + hint));
          LOG.info("Two processes have created the repository at once. Removed the key {}", key);
        } catch (BackupFailure e) {
          LOG.info("The key {} was not removed by this process: {}", key, e.getMessage());
        }
      }
    }
  }

  private Result<String> keys(String hint) throws InterruptedException {
    return restic.once(directory, List.of("list", "keys", "--no-lock", "--key-hint=" + hint));
  }
}
