package io.setkeeper.backup.restore;

import com.mongodb.MongoException;
import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.backup.disk.DataOwner;
import io.setkeeper.backup.mongod.CloneMongod;
import io.setkeeper.backup.mongod.OplogRestart;
import io.setkeeper.backup.mongod.Supervision;
import io.setkeeper.mongodb.Grants;
import io.setkeeper.mongodb.UserLock;
import io.setkeeper.mongodb.UserSnapshot;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.restic.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.bson.BsonDocument;

/**
 * The container that changes a member's volume before an in-place restore switches to it. It either
 * restarts the oplog (see {@link OplogRestart}), or locks users. A lock writes no oplog entry. The
 * CLI repeats the locks on the primary, so they reach the archive.
 */
public record SwitchJob(BackupSettings settings, Path work, Consumer<String> out) {
  /** Whether the variables ask for this job. */
  public static boolean isWanted(BackupSettings settings) {
    return settings.environment().containsKey(RestoreProtocol.REVOKED)
        || settings.environment().containsKey(RestoreProtocol.OPLOG_START);
  }

  static OplogRestart oplog(BackupSettings settings, Consumer<String> out) {
    return new OplogRestart(
        settings.program(), settings.data(), settings.fileOptions(), Supervision.telling(out));
  }

  /**
   * Changes the volume, unless it has no data.
   *
   * @throws BackupFailure if it can't be changed
   */
  public void run() throws InterruptedException {
    if (!Files.exists(settings.data().resolve("WiredTiger.turtle"))) {
      return;
    }
    try {
      if (DataFiles.isCustomized(settings.data())) {
        throw new BackupFailure("the data directory has links or a configuration of WiredTiger");
      }
      try {
        String start = settings.value(RestoreProtocol.OPLOG_START, "");
        if (start.isEmpty()) {
          lock();
        } else {
          oplog(settings, out).run(Long.parseLong(start));
        }
      } finally {
        DataOwner.of(settings).takeOver(settings.data());
      }
    } catch (IOException | MongoException e) {
      throw new BackupFailure("the volume can't be changed: " + FailureReason.of(e), e);
    }
  }

  private void lock() throws InterruptedException {
    List<String> revoked = List.of(settings.value(RestoreProtocol.REVOKED, "").split(",", -1));
    BiPredicate<BsonDocument, Grants> archived = searchArchive();
    try (CloneMongod alone =
        CloneMongod.alone(
            settings.program(),
            settings.data(),
            settings.fileOptions(),
            Supervision.telling(out))) {
      UserLock users = new UserLock(alone::run);
      Grants grants = users.grants();
      var _ =
          users.lock(
              it -> revoked.contains(UserSnapshot.key(it)) || archived.test(it, grants),
              UserLock.Mode.AHEAD);
      alone.stop();
    }
  }

  /** The oplog since then is that of the set which the switch leaves, not that of this data. */
  private BiPredicate<BsonDocument, Grants> searchArchive() throws InterruptedException {
    Optional<Limit> since = Limit.parseBefore(settings.value(RestoreProtocol.REVOKED_SINCE, ""));
    if (since.isEmpty()) {
      return (_, _) -> false;
    }
    Repository repository =
        new Repository(settings.environment(), settings.of(), work.resolve("restic"));
    Revocations found =
        new RevocationSearch(settings, since.get(), work, out)
            .run(repository, repository.list(), "");
    Optional<String> sidecar = settings.access().credentials().map(UserSnapshot::key);
    return (it, grants) ->
        found.isRevoked(it, grants) && !sidecar.equals(Optional.of(UserSnapshot.key(it)));
  }
}
