package io.setkeeper.backup.pull;

import io.setkeeper.core.backup.Retention;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.isolated.PullProtocol;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.restic.RepositoryVariables;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of a pull, from the variables of {@link PullProtocol}.
 *
 * @param chosenKeep empty if the user has named no retention
 * @param mongod empty if no restore test runs
 */
record PullSettings(
    RepositoryVariables source,
    RepositoryVariables isolated,
    Optional<Retention> chosenKeep,
    Optional<Path> mongod,
    boolean verifiesNow,
    boolean acknowledges,
    Path work) {
  /** Reads the settings, or fails with the variable that is wrong. */
  static PullSettings of(BackupSettings settings, Path directory) {
    Map<String, String> all = new HashMap<>(settings.environment());
    all.values().removeIf(String::isEmpty);
    // A listing that leaves snapshots out must never decide what expires.
    all.keySet().removeIf(it -> it.endsWith(Repository.RECEIVED_BEFORE));
    Path work = directory.resolve(all.getOrDefault(PullProtocol.WORK, ""));
    all.put("RESTIC_CACHE_DIR", work.resolve(PullDirectory.CACHE).toString());
    RepositoryVariables isolated = new RepositoryVariables(all).prefixed(PullProtocol.ISOLATED);
    all.keySet().removeIf(it -> it.startsWith(PullProtocol.ISOLATED));
    RepositoryVariables source = new RepositoryVariables(all);
    check(source, "", "the source");
    check(isolated, PullProtocol.ISOLATED, "the isolated repository");
    if (isolated.password().isPresent() && isolated.password().equals(source.password())) {
      throw new BackupFailure(
          "the isolated repository has the source's password, which production knows. Choose another ISOLATED_RESTIC_PASSWORD");
    }
    try {
      return new PullSettings(
          source,
          isolated,
          Optional.ofNullable(all.get(PullProtocol.KEEP)).map(Retention::parse),
          Optional.of(settings.program())
              .filter(_ -> !"false".equals(all.get(PullProtocol.RESTORE_TEST))),
          Boolean.parseBoolean(all.get(PullProtocol.VERIFY)),
          Boolean.parseBoolean(all.get(PullProtocol.ACKNOWLEDGE)),
          work);
    } catch (IllegalArgumentException e) {
      throw new BackupFailure(PullProtocol.KEEP + ": " + e.getMessage(), e);
    }
  }

  Retention keep() {
    return chosenKeep.orElseGet(() -> Retention.parse(PullProtocol.DEFAULT_KEEP));
  }

  private static void check(RepositoryVariables variables, String prefix, String name) {
    try {
      variables.checkOptions();
    } catch (BackupFailure e) {
      throw new BackupFailure(prefix + e.getMessage(), e);
    }
    for (String needed : List.of(RepositoryVariables.ADDRESS, RepositoryVariables.PASSWORD)) {
      if (variables.all().keySet().stream().noneMatch(it -> it.startsWith(needed))) {
        throw new BackupFailure("%s needs the variable %s%s".formatted(name, prefix, needed));
      }
    }
  }
}
