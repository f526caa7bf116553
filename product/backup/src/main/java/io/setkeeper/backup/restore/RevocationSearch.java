package io.setkeeper.backup.restore;

import io.setkeeper.backup.mongod.Supervision;
import io.setkeeper.mongodb.UserSnapshot;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.log.UserWrites;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.restic.RepositoryListings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.bson.BsonDocument;

/**
 * The search for {@link Revocations} in the oplog after the target time. It omits the oplog of the
 * running set up to its {@link UserSnapshot}, if that is the restored one, so most restores read
 * little. Oplog that can't be read is reported, and does not stop the restore.
 */
record RevocationSearch(BackupSettings settings, Limit target, Path work, Consumer<String> out) {
  private record Source(Repository repository, Backups backups) {}

  /**
   * Searches.
   *
   * @param set the {@code replicaSetId} of the restored backups
   */
  Revocations run(Repository repository, Backups backups, String set) throws InterruptedException {
    Optional<UserSnapshot> running =
        UserSnapshot.parse(settings.value(RestoreProtocol.RUNNING_USERS, ""))
            .filter(it -> !target.includes(it.at()));
    Limit known =
        running.filter(it -> it.set().equals(set)).map(it -> Limit.at(it.at())).orElse(target);
    List<Source> sources = sources(new Source(repository, backups));
    Backups all = sources.stream().map(Source::backups).reduce(Backups.NONE, Backups::union);
    List<OplogSegment> later =
        all.segments().stream()
            .map(OplogSegment::set)
            .distinct()
            .flatMap(it -> all.segments(it).stream())
            .filter(it -> !(it.set().equals(set) ? known : target).includes(it.to()))
            .sorted(Comparator.comparingLong(it -> it.to().seconds()))
            .toList();
    Revocations found = new Revocations(set, running);
    Supervision progress = Supervision.telling(out);
    for (OplogSegment segment : later) {
      progress.tellSometimes(() ->
          "Searching the later oplog for revoked users: segment %d of %d"
              .formatted(later.indexOf(segment) + 1, later.size()));
      read(sources, segment).forEach(it -> found.add(segment.set(), it));
    }
    return found;
  }

  /**
   * The repository that is restored, and those with later oplog. The cutoff of an isolated
   * repository does not apply: credentials are revoked after an intrusion.
   */
  private List<Source> sources(Source read) throws InterruptedException {
    List<Source> sources = new ArrayList<>(List.of(read));
    Map<String, String> variables = new HashMap<>(settings.environment());
    if (variables.remove(Repository.RECEIVED_BEFORE) != null) {
      Repository whole = new Repository(variables, settings.of(), work.resolve("restic"));
      try {
        sources.add(new Source(whole, whole.list()));
      } catch (BackupFailure e) {
        warn("what the repository received after the cutoff", e);
      }
    }
    return sources;
  }

  /** The archiver replaces its newest segment with a longer one. */
  private List<BsonDocument> read(List<Source> sources, OplogSegment segment)
      throws InterruptedException {
    Repository repository =
        sources.stream()
            .filter(it -> it.backups().segments().contains(segment))
            .findFirst()
            .orElseThrow()
            .repository();
    try {
      return UserWrites.after(target, repository, segment);
    } catch (BackupFailure failure) {
      try {
        Optional<OplogSegment> longer = instead(repository.list(), segment);
        if (longer.isPresent()) {
          return UserWrites.after(target, repository, longer.get());
        }
        Optional<OplogSegment> copy =
            RepositoryListings.listSecond(repository, _ -> {}).flatMap(it -> instead(it, segment));
        if (copy.isPresent()) {
          return UserWrites.after(target, repository.second().orElseThrow(), copy.get());
        }
      } catch (BackupFailure again) {
        failure.addSuppressed(again);
      }
      warn(
          "the oplog from %s to %s".formatted(segment.from().words(), segment.to().words()),
          failure);
      return List.of();
    }
  }

  private static Optional<OplogSegment> instead(Backups backups, OplogSegment segment) {
    return backups.segments(segment.set()).stream()
        .filter(it -> segment.isWithin(it) && !it.id().equals(segment.id()))
        .findFirst();
  }

  private void warn(String what, BackupFailure e) {
    out.accept(
        "Warning: revoked users may work again, because %s can't be read: %s"
            .formatted(what, e.getMessage()));
  }
}
