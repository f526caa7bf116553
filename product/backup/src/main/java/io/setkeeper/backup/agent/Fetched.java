package io.setkeeper.backup.agent;

import io.setkeeper.backup.BackupFailure;
import io.setkeeper.backup.GivenUp;
import io.setkeeper.backup.history.Copy;
import io.setkeeper.backup.history.Plan;
import io.setkeeper.backup.history.Stretch;
import io.setkeeper.backup.oplog.ArchivedOplog;
import io.setkeeper.backup.oplog.LaterEntries;
import io.setkeeper.backup.oplog.StretchParts;
import io.setkeeper.backup.repository.Contents;
import io.setkeeper.backup.repository.Repository;
import io.setkeeper.core.state.OpTime;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.bson.RawBsonDocument;

/**
 * The parts of a restore, fetched from the repository. The oplog is fetched, read and deleted part
 * by part, so that only the restored files have all of it.
 */
final class Fetched implements LaterEntries {
  /** The journal of the mongod that opens the files. */
  static final long JOURNAL = 200L * 1024 * 1024;

  /** The limit of the attempts, because a damaged file is in each later save, too. */
  private static final int MOST_REPLACED = 3;

  private interface Use<T> {
    T of(Stretch stretch) throws InterruptedException;
  }

  private record Parts(
      Stretch stretch, List<List<Contents.Item>> files, boolean continuesAfterLimit) {}

  private final Repository repository;
  private final Plan plan;
  private final Path folder;
  private final List<Parts> oplog = new ArrayList<>();

  /**
   * Asks the repository for the files of the oplog.
   *
   * @param folder a folder for a part of the oplog
   * @throws GivenUp if it can't say
   */
  Fetched(Repository repository, Plan plan, Path folder) throws InterruptedException {
    this.repository = repository;
    this.plan = plan;
    this.folder = folder;
    OpTime after = plan.copy().at();
    for (Stretch stretch : plan.stretches()) {
      OpTime from = after;
      oplog.add(withCurrent(stretch, current -> parts(current, from)));
      after = stretch.to();
    }
  }

  Plan plan() {
    return plan;
  }

  /** The size of the copy's files. */
  long copyBytes() throws InterruptedException {
    try {
      return StretchParts.bytes(repository.contents().files(plan.copy().id()));
    } catch (BackupFailure e) {
      throw failure(plan.copy(), e);
    }
  }

  /** The size of the oplog that is replayed, without compression. */
  long oplogBytes() {
    return sizes().sum();
  }

  /** The most that is in the folder at once. */
  long partBytes() {
    return sizes().max().orElse(0);
  }

  private LongStream sizes() {
    return oplog.stream().flatMap(it -> it.files().stream()).mapToLong(StretchParts::bytes);
  }

  /** Fetches the copy. */
  void fetchCopy(Path files) throws InterruptedException {
    try {
      repository.restore(plan.copy().id(), files);
    } catch (BackupFailure e) {
      throw failure(plan.copy(), e);
    }
  }

  /** An older copy needs the same oplog and more, so a failure here is {@link GivenUp}. */
  @Override
  public OpTime read(OpTime after, Consumer<RawBsonDocument> to) throws InterruptedException {
    ArchivedOplog.Reader reader = new ArchivedOplog.Reader(after, plan.limit(), to);
    for (Parts planned : oplog) {
      var _ =
          withCurrent(
              planned.stretch(),
              current ->
                  read(
                      current.equals(planned.stretch()) ? planned : parts(current, reader.last()),
                      reader));
    }
    try {
      return reader.finish();
    } catch (BackupFailure e) {
      throw new GivenUp(e);
    }
  }

  private OpTime read(Parts parts, ArchivedOplog.Reader reader) throws InterruptedException {
    reader.beginStretch();
    for (List<Contents.Item> part : parts.files()) {
      try {
        repository.contents().restore(parts.stretch().id(), part, DataFiles.empty(folder));
        checkComplete(part);
        reader.read(folder);
      } finally {
        var _ = DataFiles.empty(folder);
      }
    }
    if (parts.continuesAfterLimit()) {
      reader.skipFilesAfterLimit();
    }
    return reader.last();
  }

  private Parts parts(Stretch stretch, OpTime after) throws InterruptedException {
    List<Contents.Item> files = repository.contents().files(stretch.id());
    return new Parts(
        stretch,
        StretchParts.of(files, after, plan.limit()),
        StretchParts.continuesAfter(files, plan.limit()));
  }

  /**
   * Uses a stretch, or the one that has replaced it. A running set saves its newest stretch again
   * each minute, and deletes the earlier saves each hour. A large copy takes longer to fetch.
   */
  private <T> T withCurrent(Stretch planned, Use<T> use) throws InterruptedException {
    Stretch stretch = planned;
    for (int replaced = 0; ; replaced++) {
      try {
        return use.of(stretch);
      } catch (BackupFailure e) {
        Optional<Stretch> next = replaced < MOST_REPLACED ? replacement(stretch) : Optional.empty();
        if (next.isEmpty()) {
          throw new GivenUp(failure(stretch, e));
        }
        stretch = next.get();
      }
    }
  }

  /** A longer stretch with the same entries; empty if there is none, or nobody can say. */
  private Optional<Stretch> replacement(Stretch old) throws InterruptedException {
    try {
      return repository.list().only(old.set()).stretches().stream()
          .filter(it -> it.from().compareTo(old.from()) <= 0 && it.to().compareTo(old.to()) > 0)
          .max(Comparator.comparing(Stretch::to));
    } catch (BackupFailure e) {
      return Optional.empty();
    }
  }

  /** restic succeeds if a name matches nothing, and the entries would not show the gap. */
  private void checkComplete(List<Contents.Item> part) {
    for (Contents.Item file : part) {
      if (folder.resolve(file.name()).toFile().length() != file.bytes()) {
        throw new BackupFailure("the file %s was not fetched".formatted(file.name()));
      }
    }
  }

  private static BackupFailure failure(Copy copy, BackupFailure e) {
    return failure("the base backup of " + copy.at().words(), copy.id(), e);
  }

  private static BackupFailure failure(Stretch stretch, BackupFailure e) {
    return failure("the archived oplog since " + stretch.from().words(), stretch.id(), e);
  }

  private static BackupFailure failure(String what, String id, BackupFailure e) {
    return new BackupFailure("%s, snapshot %s: %s".formatted(what, id, e.getMessage()), e);
  }
}
