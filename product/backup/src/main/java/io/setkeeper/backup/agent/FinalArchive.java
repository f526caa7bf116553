package io.setkeeper.backup.agent;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.backup.mongod.StorageOptions;
import io.setkeeper.backup.oplog.OplogTail;
import io.setkeeper.backup.oplog.Spool;
import io.setkeeper.core.backup.FinalArchiveResult;
import io.setkeeper.core.backup.FinalArchiveResult.State;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.system.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The upload of the end of the oplog after a {@link WriteStop}. It continues where the repository
 * ends, so it works in any pod. Segments that several pods upload are identical where they overlap.
 *
 * @param others each opens a client of the mongod in another pod
 * @param set the {@code replicaSetId}
 * @param directory a directory for the entries on their way to the repository
 */
record FinalArchive(
    MongoClient mongod,
    List<Supplier<MongoClient>> others,
    Repository repository,
    String set,
    Path directory) {
  private static final Logger LOG = LoggerFactory.getLogger(FinalArchive.class);

  /**
   * The time for which a part of a sharded cluster extends its archive beyond its stop. The cluster
   * is restored to a second that all parts have, and the others may stop a little later.
   */
  private static final Duration OTHER_PARTS = Duration.ofSeconds(5);

  /**
   * Uploads what the repository lacks.
   *
   * @param known what this process knew of the repository, for the message if it is unavailable
   */
  FinalArchiveResult run(WriteStop.Result stop, Backups known) throws InterruptedException {
    return run(stop, known, "this member and a majority did not confirm the last write");
  }

  private FinalArchiveResult run(WriteStop.Result stop, Backups known, String whyUnconfirmed)
      throws InterruptedException {
    // Updated after each uploaded segment, so that a failure reports where the archive ends.
    AtomicReference<Backups> stored = new AtomicReference<>(known);
    try {
      Backups backups = repository.list();
      stored.set(backups);
      Optional<BaseBackup> base = backups.newest(set);
      if (base.isEmpty()) {
        return noBaseBackup();
      }
      OpTime archived = backups.reach(base.get());
      boolean isArchived =
          !stop.newest().isNone()
              && archived.compareTo(stop.newest()) >= 0
              && backups.lastSecond(base.get()) >= archived.seconds();
      if (isArchived) {
        return alreadyArchived(stop, archived);
      }
      OpTime from = start(backups, archived);
      if (stop.stoppedAt().isPresent()) {
        long second = completeThrough(stop.newest(), stop.stoppedAt().get());
        upload(stored, from, stop.newest(), OptionalLong.of(second));
        // A restore refuses a target time in the future.
        var _ =
            Poll.of(Duration.ofMillis(100), OTHER_PARTS)
                .until(() -> Instant.now().getEpochSecond() >= second);
        return complete(stop.newest());
      }
      OpTime committed = OplogTail.newest(mongod).orElse(OpTime.NONE);
      if (committed.compareTo(from) > 0) {
        upload(stored, from, committed, OptionalLong.empty());
      }
      return incomplete(stored.get(), stop.newest(), whyUnconfirmed);
    } catch (BackupFailure | MongoException e) {
      return incomplete(stored.get(), stop.newest(), FailureReason.of(e));
    }
  }

  /**
   * The entry at which the upload begins. A base backup from just before the stop is ahead of the
   * archive, and the time between the two can be restored only with these entries.
   */
  private OpTime start(Backups backups, OpTime reached) {
    return backups
        .archived(set)
        .filter(end -> end.compareTo(reached) < 0 && OplogTail.hasHere(mongod, end))
        .orElse(reached);
  }

  /** Uploads the committed entries of a replica set that keeps its majority without the pods. */
  FinalArchiveResult runWithoutStop(Backups known) throws InterruptedException {
    return run(
        new WriteStop.Result(OpTime.NONE, Optional.empty()),
        known,
        "the replica set keeps running on its members outside the StatefulSet");
  }

  /** The freeze guarantees that nothing is written until the end of this second. */
  private long completeThrough(OpTime last, Instant stopped) {
    long idle =
        StorageOptions.role(mongod).isEmpty()
            ? 0
            : Math.clamp(
                Duration.between(stopped, Instant.now()).toSeconds(),
                OTHER_PARTS.toSeconds(),
                WriteStop.FREEZE.toSeconds() / 2);
    return Math.max(last.seconds(), stopped.getEpochSecond()) + idle;
  }

  /**
   * Uploads a range of the oplog. After an initial sync, this pod's oplog can begin within it. Then
   * another member supplies the first part, but only as far as it is committed, because those
   * entries are equal on all members.
   */
  private void upload(
      AtomicReference<Backups> stored, OpTime from, OpTime to, OptionalLong completeThrough)
      throws InterruptedException {
    OpTime archived = from;
    for (Supplier<MongoClient> connect : others) {
      if (OplogTail.hasHere(mongod, archived)) {
        break;
      }
      try (MongoClient other = connect.get()) {
        if (OplogTail.has(other, archived)) {
          OpTime committed = Collections.min(List.of(OplogTail.newest(other).orElse(archived), to));
          uploadFrom(other, stored, archived, committed, OptionalLong.empty());
          archived = committed;
        }
      } catch (MongoException e) {
        LOG.warn("The oplog of another member can't be read: {}", FailureReason.of(e));
      }
    }
    uploadFrom(mongod, stored, archived, to, completeThrough);
  }

  private void uploadFrom(
      MongoClient member,
      AtomicReference<Backups> stored,
      OpTime from,
      OpTime to,
      OptionalLong completeThrough)
      throws InterruptedException {
    try (Spool spool = new Spool(DataFiles.empty(directory), SetArchive.SEGMENT_SIZE);
        OplogTail tail = OplogTail.openLocal(member, from)) {
      if (!tail.begin().equals(from)) {
        throw new BackupFailure("no member that answers has the last archived entry");
      }
      do {
        while (!spool.isFull() && spool.last().filter(it -> it.compareTo(to) >= 0).isEmpty()) {
          spool.add(
              tail.next()
                  .orElseThrow(
                      () -> new BackupFailure("mongod did not return the end of its oplog")));
        }
        Spool.Ready ready = spool.take();
        stored.set(
            stored
                .get()
                .plus(
                    completeThrough.isPresent() && ready.to().equals(to)
                        ? repository.saveFinal(
                            ready.directory(), set, ready.from(), to, completeThrough.getAsLong())
                        : repository.save(ready.directory(), set, ready.from(), ready.to())));
        var _ = spool.saved(true);
      } while (spool.last().orElseThrow().compareTo(to) < 0);
    }
  }

  static FinalArchiveResult noBaseBackup() {
    return new FinalArchiveResult(
        State.NO_BASE_BACKUP,
        "The replica set can't be restored from the repository, because it has no base backup yet");
  }

  /**
   * The result if the archive ends with a final segment, and no member that answered has more.
   * Without a majority, the segment may be that of an earlier shutdown.
   */
  static FinalArchiveResult alreadyArchived(WriteStop.Result stop, OpTime archived) {
    return stop.stoppedAt().isPresent()
        ? complete(archived)
        : new FinalArchiveResult(
            State.UNKNOWN,
            "The backups contain this member's writes, up to %s. No majority confirmed that these are the last ones"
                .formatted(Instant.ofEpochSecond(archived.seconds())));
  }

  private static FinalArchiveResult complete(OpTime last) {
    return new FinalArchiveResult(
        State.COMPLETE,
        "The backups contain every write. The oplog ends at "
            + Instant.ofEpochSecond(last.seconds()));
  }

  private FinalArchiveResult incomplete(Backups backups, OpTime newest, String cause) {
    OpTime archived = backups.newest(set).map(backups::reach).orElse(OpTime.NONE);
    if (archived.compareTo(newest) >= 0) {
      return new FinalArchiveResult(
          State.UNKNOWN, "The last writes may be missing from the backups: " + cause);
    }
    String since =
        backups
            .newest(set)
            .map(base -> Instant.ofEpochSecond(backups.lastSecond(base)).toString())
            .orElse("the last upload");
    return new FinalArchiveResult(
        State.INCOMPLETE,
        "The writes after %s are missing from the backups: %s".formatted(since, cause));
  }
}
