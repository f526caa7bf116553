package io.setkeeper.backup.mongod;

import com.mongodb.MongoException;
import io.setkeeper.backup.oplog.Entries;
import io.setkeeper.core.backup.FileOptions;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The files of a member with no more oplog than a recovery needs: see {@link OplogTrim}.
 *
 * @param program the mongod
 * @param files files that no mongod has open, with or without a journal
 * @param options those for an oplog that is written again
 */
public record ShortOplog(Path program, Path files, Supervision supervision, FileOptions options) {
  /** What the files do not need after a clean stop. */
  private static final List<String> LEFT_OUT = List.of("journal", "diagnostic.data", "mongod.lock");

  private interface Change {
    void apply(OplogTrim oplog, MongoVersion release) throws InterruptedException;
  }

  /** The files of a base backup. A recovery gives their oplog the member's options. */
  public ShortOplog(Path program, Path files, Supervision supervision) {
    this(program, files, supervision, FileOptions.UNKNOWN);
  }

  /**
   * Shortens the oplog if this release of mongod can. If only that fails, the files are usable with
   * their whole oplog.
   *
   * @throws BackupFailure if mongod can't open the files, or the failure has left a second oplog
   */
  public void make() throws InterruptedException {
    make(Optional.empty());
    if (Versions.release(program).filter(OplogTrim::isPossible).isEmpty()) {
      return;
    }
    try {
      for (String name : LEFT_OUT) {
        FileTree.delete(files.resolve(name));
      }
    } catch (IOException e) {
      throw new BackupFailure("the files in %s can't be changed: %s".formatted(files, e), e);
    }
  }

  /**
   * The same for restored files. Their journal stays, because it may be a volume of its own.
   *
   * @param restored the last restored entry, which stays with all that follow it
   */
  void make(Optional<OpTime> restored) throws InterruptedException {
    change((oplog, release) -> oplog.run(release, files, restored.map(Entries::timestamp)));
  }

  /** Writes an oplog that is short already again, with the options. */
  void rewrite() throws InterruptedException {
    change((oplog, release) -> oplog.rewrite(release, files));
  }

  private void change(Change change) throws InterruptedException {
    Optional<MongoVersion> release = Versions.release(program).filter(OplogTrim::isPossible);
    if (release.isEmpty()) {
      return;
    }
    Optional<String> failure = Optional.empty();
    try (CloneMongod alone = open()) {
      try {
        change.apply(new OplogTrim(alone), release.get());
        alone.stop();
      } catch (MongoException | BackupFailure e) {
        failure = Optional.of(FailureReason.of(e));
      }
    }
    if (failure.isPresent()) {
      try (CloneMongod again = open()) {
        new OplogTrim(again).checkOneOplog(failure.get());
        supervision.tell("The files keep their whole oplog: " + failure.get());
        again.stop();
      }
    }
  }

  private CloneMongod open() throws InterruptedException {
    return CloneMongod.alone(program, files, options, supervision);
  }
}
