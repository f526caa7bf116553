package io.setkeeper.backup.restore;

import io.setkeeper.backup.oplog.Entries;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.history.RecoveryPlan;
import io.setkeeper.repository.log.OplogEvent;
import io.setkeeper.repository.undo.CommittedOplog;
import io.setkeeper.system.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.bson.BsonTimestamp;
import org.bson.RawBsonDocument;

/**
 * The archived oplog of one replica set, from the target time of a restore to its end.
 *
 * @param end the time up to which it must be archived
 * @param work a directory for a part of the oplog
 */
public record ArchiveSource(
    String name, BackupSettings settings, BsonTimestamp end, Path work, Consumer<String> out)
    implements CommittedOplog {
  /** The archive is saved at least once a minute. */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  @Override
  public BsonTimestamp read(BsonTimestamp from, BsonTimestamp needed, Consumer<RawBsonDocument> to)
      throws InterruptedException {
    Poll poll = Poll.of(Duration.ofSeconds(5), TIMEOUT);
    do {
      RestoreRepository source = RestoreRepository.open(settings, work, out);
      Optional<RecoveryPlan> plan = plan(source.backups(), from);
      if (plan.isPresent()) {
        FetchedBackup archive =
            new FetchedBackup(source.repository(), plan.get(), work.resolve("oplog"));
        return Entries.timestamp(archive.read(plan.get().copy().at(), to));
      }
      out.accept("Waiting until the oplog is archived up to " + OplogEvent.second(end));
    } while (poll.pause());
    throw new BackupFailure(
        "the archived oplog of %s does not cover the whole event. Check setkeeper backup list"
            .formatted(settings.of()));
  }

  /** The plan of a restore to the archive's end, without the segments before a time. */
  private Optional<RecoveryPlan> plan(Backups backups, BsonTimestamp from) {
    List<RecoveryPlan> plans = backups.plans(settings.restoreTo());
    if (plans.isEmpty()) {
      return Optional.empty();
    }
    BaseBackup base = plans.getFirst().copy();
    OpTime reach = backups.reach(base);
    if (Entries.timestamp(reach).compareTo(end) < 0) {
      return Optional.empty();
    }
    RecoveryPlan whole = backups.plan(base, Limit.at(reach)).orElseThrow();
    List<OplogSegment> segments = new ArrayList<>(whole.segments());
    OpTime start = base.at();
    while (segments.size() > 1 && Entries.timestamp(segments.getFirst().to()).compareTo(from) < 0) {
      start = segments.removeFirst().to();
    }
    return Optional.of(
        new RecoveryPlan(new BaseBackup(base.id(), base.set(), start), segments, whole.limit()));
  }
}
