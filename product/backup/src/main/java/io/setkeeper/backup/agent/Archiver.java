package io.setkeeper.backup.agent;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import io.setkeeper.backup.BackupFailure;
import io.setkeeper.backup.Reason;
import io.setkeeper.backup.history.Backups;
import io.setkeeper.backup.history.Stretch;
import io.setkeeper.backup.oplog.OplogTail;
import io.setkeeper.backup.oplog.StretchFiles;
import io.setkeeper.backup.repository.Repository;
import io.setkeeper.core.state.OpTime;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The archiver of the oplog. It saves the new entries every minute. A save has all entries of the
 * hour, so the repository can drop the saves before it. While the repository is away, the entries
 * stay in files here, as long as the disk has room. After that, only the mongod has them.
 */
final class Archiver {
  private static final Logger LOG = LoggerFactory.getLogger(Archiver.class);
  private static final Duration SAVE = Duration.ofMinutes(1);
  private static final Duration STRETCH = Duration.ofHours(1);
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

  private final MongoClient mongod;
  private final Role role;
  private final Repository repository;
  private final Catalogue catalogue;
  private final Path folder;
  private volatile Optional<String> active = Optional.empty();

  /** The entry up to which somebody waits for the archive, until a save was tried for it. */
  private final AtomicReference<OpTime> wanted = new AtomicReference<>(OpTime.NONE);

  private String reported = "";

  /** Whether the report says why no process can make backups. */
  private boolean explained;

  /**
   * An archiver that has not begun.
   *
   * @param folder a folder for the entries of the hour
   */
  Archiver(MongoClient mongod, Role role, Repository repository, Catalogue catalogue, Path folder) {
    this.mongod = mongod;
    this.role = role;
    this.repository = repository;
    this.catalogue = catalogue;
    this.folder = folder;
  }

  /** Archives whenever that is this process's duty, until it is interrupted. */
  void run() throws InterruptedException {
    while (true) {
      Optional<String> set = role.duty();
      if (set.isPresent()) {
        try {
          begin(set);
          while (role.duty().equals(set)) {
            archive(set.get());
          }
        } catch (MongoException | BackupFailure e) {
          Interruption.check();
          report("The oplog is not archived: " + Reason.of(e));
          catalogue.hasTrouble("the oplog is not archived: " + Reason.of(e));
          Thread.sleep(AFTER_FAILURE);
        } finally {
          active = Optional.empty();
        }
      } else if (role.isBackupImpossible()) {
        explain();
      } else {
        catalogue.end();
      }
      explained &= role.isBackupImpossible();
      Thread.sleep(PAUSE);
    }
  }

  /** Reports what can be restored, and why there are no new backups. */
  private void explain() throws InterruptedException {
    if (!explained) {
      explained = true;
      try {
        catalogue.begin(repository.list(), role.set());
      } catch (BackupFailure e) {
        LOG.info("The repository has nothing yet: {}", e.getMessage());
      }
      catalogue.cantBegin(Role.obstacle());
    }
  }

  private void begin(Optional<String> set) throws InterruptedException {
    try {
      // A repository that had backups a moment ago is away, and must not be replaced by an empty
      // one.
      catalogue.begin(
          catalogue.backups().equals(Backups.NONE) ? repository.open() : repository.list(), set);
    } catch (BackupFailure e) {
      catalogue.cantBegin(String.valueOf(e.getMessage()));
      throw e;
    }
  }

  private void report(String trouble) {
    if (!trouble.equals(reported)) {
      reported = trouble;
      LOG.warn("{}", trouble);
    }
  }

  /** The set whose oplog is being archived now. */
  Optional<String> active() {
    return active;
  }

  /** Saves everything up to this entry as soon as it is there. If that fails, it is not hurried. */
  void hurry(OpTime upTo) {
    wanted.set(upTo);
  }

  /** Archives one stretch. It begins with the last entry of the one before it. */
  private void archive(String set) throws InterruptedException {
    Optional<OpTime> last = catalogue.backups().archived(set);
    OpTime begin = last.or(() -> OplogTail.newest(mongod)).orElse(OpTime.NONE);
    try (OplogTail tail = OplogTail.open(mongod, begin);
        StretchFiles files = new StretchFiles(DataFiles.empty(folder))) {
      if (last.isEmpty()) {
        LOG.info("The archive of the oplog begins");
      } else if (!begin.equals(tail.begin())) {
        LOG.warn(
            OplogTail.goesBackTo(mongod, begin)
                ? "The set has rolled back the archived write of {}: the archive has a gap until {}"
                : "The oplog does not go back to {}: the archive has a gap until {}",
            begin.words(),
            tail.begin().words());
      }
      follow(set, tail, files);
    }
  }

  private void follow(String set, OplogTail tail, StretchFiles files) throws InterruptedException {
    Instant begun = Instant.now();
    Instant saved = begun;
    OpTime savedTo = OpTime.NONE;
    while (role.duty().equals(Optional.of(set))) {
      tail.next().ifPresent(files::add);
      active = Optional.of(set);
      boolean isNews = !files.to().equals(savedTo);
      OpTime upTo = wanted.get();
      boolean isWanted = upTo.compareTo(savedTo) > 0 && files.to().compareTo(upTo) >= 0;
      Instant now = Instant.now();
      if (isNews && (isWanted || saved.plus(SAVE).isBefore(now))) {
        saved = now;
        if (isWanted) {
          wanted.compareAndSet(upTo, OpTime.NONE);
        }
        if (save(set, files)) {
          savedTo = files.to();
          if (begun.plus(STRETCH).isBefore(now)) {
            return;
          }
        } else if (!DataFiles.hasReserve(folder)) {
          var _ = DataFiles.empty(folder);
          throw new BackupFailure("the repository can't be used, and the disk is nearly full");
        }
      }
    }
    var _ = files.to().equals(savedTo) || save(set, files);
  }

  /** Saves the entries so far. If that fails, it is tried again in a minute. */
  private boolean save(String set, StretchFiles files) throws InterruptedException {
    files.cut();
    try {
      Stretch stretch = repository.save(files.folder(), set, files.from(), files.to());
      catalogue.add(stretch);
      if (!reported.isEmpty()) {
        reported = "";
        catalogue.hasTrouble("");
      }
      return true;
    } catch (BackupFailure e) {
      report("The oplog is archived only here: " + e.getMessage());
      catalogue.hasTrouble(String.valueOf(e.getMessage()));
      return false;
    }
  }
}
