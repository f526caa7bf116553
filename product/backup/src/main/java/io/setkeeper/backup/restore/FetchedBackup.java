package io.setkeeper.backup.restore;

import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.backup.oplog.ArchivedOplog;
import io.setkeeper.backup.oplog.LaterEntries;
import io.setkeeper.backup.oplog.SegmentParts;
import io.setkeeper.backup.task.AbortedException;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.history.RecoveryPlan;
import io.setkeeper.repository.restic.Contents;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.bson.BsonTimestamp;
import org.bson.RawBsonDocument;

/**
 * The parts of a restore, fetched from the repository. The oplog is fetched, read and deleted part
 * by part, so that only the restored files have all of it.
 */
public final class FetchedBackup implements LaterEntries {
  /** The journal of the mongod that opens the files. */
  public static final long JOURNAL = 200L * 1024 * 1024;

  /** The limit of the attempts, because a damaged file is in each later save, too. */
  private static final int MOST_REPLACED = 3;

  private interface Use<T> {
    T of(OplogSegment segment) throws InterruptedException;
  }

  /**
   * A segment.
   *
   * @param all its files
   * @param files those that are needed
   */
  private record Parts(
      OplogSegment segment, List<Contents.Item> all, List<List<Contents.Item>> files) {}

  private final Repository repository;
  private final RecoveryPlan plan;
  private final Path directory;
  private final List<Parts> oplog = new ArrayList<>();

  /** The parts that are in the directory. */
  private final Map<List<Contents.Item>, Path> prefetched = new HashMap<>();

  private List<Contents.Item> copyFiles = List.of();
  private boolean keepsOplog;

  /**
   * Asks the repository for the files of the oplog.
   *
   * @param directory a directory for a part of the oplog
   * @throws AbortedException if it can't say
   */
  public FetchedBackup(Repository repository, RecoveryPlan plan, Path directory)
      throws InterruptedException {
    this.repository = repository;
    this.plan = plan;
    this.directory = directory;
    OpTime after = plan.copy().at();
    for (OplogSegment segment : plan.segments()) {
      OpTime from = after;
      oplog.add(withCurrent(segment, current -> parts(current, from)));
      after = segment.to();
    }
  }

  RecoveryPlan plan() {
    return plan;
  }

  /** The size of the base backup's files. */
  public long copyBytes() throws InterruptedException {
    return SegmentParts.bytes(copyFiles());
  }

  List<Contents.Item> copyFiles() throws InterruptedException {
    try {
      if (copyFiles.isEmpty()) {
        copyFiles = repository.contents().files(plan.copy().id());
      }
      return copyFiles;
    } catch (BackupFailure e) {
      throw failure(plan.copy(), e);
    }
  }

  /** The size of the oplog that is replayed, without compression. */
  public long oplogBytes() {
    return sizes().sum();
  }

  /** The size of the largest part, which the directory must hold. */
  public long partBytes() {
    return sizes().max().orElse(0);
  }

  private LongStream sizes() {
    return oplog.stream().flatMap(it -> it.files().stream()).mapToLong(SegmentParts::bytes);
  }

  /** Fetches the base backup. */
  public void fetchCopy(Path files) throws InterruptedException {
    fetchCopy(files, List.of());
  }

  private void fetchCopy(Path files, List<Contents.Item> without) throws InterruptedException {
    try {
      if (without.isEmpty()) {
        repository.restore(plan.copy().id(), files);
      } else {
        repository.contents().restoreWithout(plan.copy().id(), without, files);
      }
      // It has documents of the member that was backed up, which its set has never committed.
      FileTree.delete(files.resolve("rollback"));
    } catch (IOException e) {
      throw new BackupFailure("the files in %s can't be changed: %s".formatted(files, e), e);
    } catch (BackupFailure e) {
      throw failure(plan.copy(), e);
    }
  }

  /** Adds tables that were left out of the base backup's files. */
  void fetchTables(Path files, List<Contents.Item> tables) throws InterruptedException {
    if (tables.isEmpty()) {
      return;
    }
    try {
      repository.contents().restore(plan.copy().id(), tables, files);
      checkComplete(tables, files);
    } catch (BackupFailure e) {
      throw failure(plan.copy(), e);
    }
  }

  /** Leaves each part in the directory until another one needs the room, for the next read. */
  void keepOplog() {
    keepsOplog = true;
  }

  /**
   * Makes the oplog readable from a time at or before the base backup's last entry.
   *
   * @param backups those of the base backup's replica set
   * @return the last entry up to that time; empty if the archive begins later
   */
  Optional<RawBsonDocument> rewindTo(BsonTimestamp time, Backups backups)
      throws InterruptedException {
    OpTime start =
        new OpTime(
            0, Integer.toUnsignedLong(time.getTime()), Integer.toUnsignedLong(time.getInc()));
    Limit limit = Limit.at(start);
    OpTime first = oplog.isEmpty() ? plan.copy().at() : oplog.getFirst().segment().from();
    if (oplog.isEmpty() || !limit.includes(first)) {
      Optional<OplogSegment> earlier =
          backups.segments().stream()
              .filter(it -> limit.includes(it.from()) && it.to().compareTo(first) >= 0)
              .findFirst();
      if (earlier.isEmpty()) {
        return Optional.empty();
      }
      oplog.addFirst(withCurrent(earlier.get(), it -> parts(it, start)));
    }
    for (int i = 0; i < oplog.size(); i++) {
      OpTime after = i == 0 ? start : oplog.get(i - 1).segment().to();
      oplog.set(i, parts(oplog.get(i).segment(), oplog.get(i).all(), after));
    }
    Parts parts = oplog.getFirst();
    return ArchivedOplog.lastIn(fetched(parts.segment(), parts.files().getFirst()), limit);
  }

  /**
   * Fetches the base backup, and meanwhile the first parts of the oplog.
   *
   * @param without the files to leave out
   * @param spare the bytes that the parts may take
   */
  void fetchCopyAndFirstOplog(Path files, List<Contents.Item> without, long spare)
      throws InterruptedException {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      threads.execute(() -> prefetch(spare));
      try {
        fetchCopy(files, without);
      } catch (InterruptedException | RuntimeException e) {
        threads.shutdownNow();
        throw e;
      }
    }
  }

  private void prefetch(long spare) {
    long room = Math.min(spare, SegmentParts.LARGEST);
    try {
      var _ = DataFiles.empty(directory);
      for (Parts parts : oplog) {
        for (List<Contents.Item> part : parts.files()) {
          room -= SegmentParts.bytes(part);
          if (room < 0) {
            return;
          }
          prefetched.put(
              part, fetch(parts.segment(), part, directory.resolve("part-" + prefetched.size())));
        }
      }
    } catch (BackupFailure | InterruptedException _) {
      // read() fetches the rest, and handles a failure that lasts.
    }
  }

  /** The directory with a part, which is fetched unless it is there. */
  private Path fetched(OplogSegment segment, List<Contents.Item> part) throws InterruptedException {
    Path ready = prefetched.get(part);
    if (ready == null) {
      prefetched.clear(); // the fetch empties the whole directory
      ready = fetch(segment, part, directory);
      prefetched.put(part, ready);
    }
    return ready;
  }

  private Path fetch(OplogSegment segment, List<Contents.Item> part, Path to)
      throws InterruptedException {
    repository.contents().restore(segment.id(), part, DataFiles.empty(to));
    checkComplete(part, to);
    return to;
  }

  /**
   * An older base backup needs the same oplog and more, so a failure here is {@link
   * AbortedException}.
   */
  @Override
  public OpTime read(OpTime after, Consumer<RawBsonDocument> to) throws InterruptedException {
    ArchivedOplog.Reader reader = new ArchivedOplog.Reader(after, plan.limit(), to);
    for (Parts planned : oplog) {
      var _ =
          withCurrent(
              planned.segment(),
              current ->
                  read(
                      current.equals(planned.segment()) ? planned : parts(current, reader.last()),
                      reader));
    }
    try {
      return reader.finish();
    } catch (BackupFailure e) {
      throw new AbortedException(e);
    }
  }

  private OpTime read(Parts parts, ArchivedOplog.Reader reader) throws InterruptedException {
    reader.beginSegment();
    for (List<Contents.Item> part : parts.files()) {
      boolean isKept = false;
      try {
        reader.read(fetched(parts.segment(), part));
        isKept = keepsOplog;
      } finally {
        if (!isKept) {
          prefetched.remove(part);
        }
        if (prefetched.isEmpty()) {
          var _ = DataFiles.empty(directory);
        }
      }
    }
    if (SegmentParts.continuesAfter(parts.all(), plan.limit())) {
      reader.skipFilesAfterLimit();
    }
    return reader.last();
  }

  private Parts parts(OplogSegment segment, OpTime after) throws InterruptedException {
    return parts(segment, repository.contents().files(segment.id()), after);
  }

  private Parts parts(OplogSegment segment, List<Contents.Item> files, OpTime after) {
    return new Parts(segment, files, SegmentParts.of(files, after, plan.limit()));
  }

  /**
   * Uses a segment, or the one that has replaced it. A running set saves its newest segment again
   * at least every minute, and deletes the earlier saves each hour. A large base backup takes
   * longer to fetch.
   */
  private <T> T withCurrent(OplogSegment planned, Use<T> use) throws InterruptedException {
    OplogSegment segment = planned;
    for (int replaced = 0; ; replaced++) {
      try {
        return use.of(segment);
      } catch (BackupFailure e) {
        Optional<OplogSegment> next =
            replaced < MOST_REPLACED ? replacement(segment) : Optional.empty();
        if (next.isEmpty()) {
          throw new AbortedException(failure(segment, e));
        }
        segment = next.get();
      }
    }
  }

  /** A longer segment with the same entries; empty if there is none, or nobody can say. */
  private Optional<OplogSegment> replacement(OplogSegment old) throws InterruptedException {
    try {
      return repository.list().only(old.set()).segments().stream()
          .filter(it -> it.from().compareTo(old.from()) <= 0 && it.to().compareTo(old.to()) > 0)
          .max(Comparator.comparing(OplogSegment::to));
    } catch (BackupFailure e) {
      return Optional.empty();
    }
  }

  /** restic succeeds if a name matches nothing, and the entries would not show the gap. */
  private static void checkComplete(List<Contents.Item> part, Path directory) {
    for (Contents.Item file : part) {
      if (directory.resolve(file.name()).toFile().length() != file.bytes()) {
        throw new BackupFailure("the file %s was not fetched".formatted(file.name()));
      }
    }
  }

  private static BackupFailure failure(BaseBackup copy, BackupFailure e) {
    return failure("the base backup of " + copy.at().words(), copy.id(), e);
  }

  private static BackupFailure failure(OplogSegment segment, BackupFailure e) {
    return failure("the archived oplog since " + segment.from().words(), segment.id(), e);
  }

  private static BackupFailure failure(String what, String id, BackupFailure e) {
    return new BackupFailure(
        "%s, snapshot %s: %s".formatted(what, id, e.getMessage()), new ReadFailure(e));
  }
}
