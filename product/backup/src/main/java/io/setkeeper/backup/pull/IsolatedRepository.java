package io.setkeeper.backup.pull;

import io.setkeeper.backup.agent.SnapshotCopier;
import io.setkeeper.backup.task.Interruption;
import io.setkeeper.core.backup.Retention;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.mongodb.connection.Replies;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.CopyPlan;
import io.setkeeper.repository.history.Description;
import io.setkeeper.repository.history.Descriptions;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.isolated.PullPlan;
import io.setkeeper.repository.isolated.PullState;
import io.setkeeper.repository.isolated.ReceivedBackups;
import io.setkeeper.repository.isolated.SourceCheck;
import io.setkeeper.repository.restic.Inventory;
import io.setkeeper.repository.restic.PullRecords;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.restic.SnapshotTransfer;
import io.setkeeper.repository.restic.SourceListing;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bson.BsonDocument;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The isolated repository during one pull, which carries out a {@link PullPlan}. Used by one
 * thread.
 *
 * <p>Why a pull can be killed at any point: it keeps nothing but what the repository has. restic
 * saves a snapshot after its data, and the receipt is added afterwards. A snapshot without a
 * receipt never expires, and the next pull gives it a later one than it deserves, which is the safe
 * side.
 */
final class IsolatedRepository {
  private static final Logger LOG = LoggerFactory.getLogger(IsolatedRepository.class);

  /** The name under which the snapshots that are no backups are saved. */
  static final String OWNER = "pull";

  private static final String BEGIN_AGAIN =
      "find out why, and then run the pull once with --acknowledge";

  private static final int LISTINGS = 3;
  private static final Duration LONGEST = Duration.ofHours(6);
  private static final Duration WHILE_SUSPICIOUS = Duration.ofMinutes(10);

  /** The number of rounds in a row without an arrival, after which the pull gives up. */
  private static final int MOST_FRUITLESS = 6;

  private final PullSettings settings;
  private final InstantSource clock;
  private final Repository source;
  private final Repository repository;
  private final PullRecords records;
  private final SnapshotCopier copier;
  private ReceivedBackups own =
      new ReceivedBackups(new CopyPlan.Side(List.of(), Map.of()), Map.of(), Optional.empty());

  /** The last listing of the source, if that was complete. */
  private Optional<SourceListing> listed = Optional.empty();

  private String lastFailure = "";

  IsolatedRepository(PullSettings settings, InstantSource clock) {
    this.settings = settings;
    this.clock = clock;
    this.source =
        new Repository(settings.source().all(), "", settings.work().resolve("source"))
            .withoutLocks();
    this.repository = of(OWNER);
    this.records = new PullRecords(repository);
    SnapshotTransfer transfer =
        new SnapshotTransfer(
            settings.source(), settings.isolated(), settings.work().resolve("transfer"));
    this.copier = new SnapshotCopier(transfer, "the isolated repository", _ -> {});
  }

  /** The repository, for the backups of one StatefulSet. Any thread may call this. */
  Repository of(String statefulSet) {
    return new Repository(
            settings.isolated().all(), statefulSet, settings.work().resolve("isolated"))
        .withStrictListings()
        .withoutLocks();
  }

  ReceivedBackups backups() {
    return own;
  }

  PullState state() {
    return own.state().orElseThrow();
  }

  /**
   * Reads the repository, and completes what a killed pull has left.
   *
   * @param mayBeNew whether a missing or empty repository is expected
   * @param stoppedHosts the hosts whose locks can be removed
   */
  void open(boolean mayBeNew, List<String> stoppedHosts) throws InterruptedException {
    try {
      own = new Inventory(repository).received(true);
    } catch (BackupFailure e) {
      if (!mayBeNew) {
        throw new BackupFailure(e.getMessage() + ". If it is gone: " + BEGIN_AGAIN, e);
      }
      if (!create()) {
        throw e;
      }
    }
    if (!stoppedHosts.isEmpty()) {
      records.unlock(stoppedHosts);
    }
    if (own.state().isEmpty() && own.receipts().isEmpty() && !own.side().sets().isEmpty()) {
      throw new BackupFailure(
          "it has backups that no pull has put there. Use an empty bucket or directory");
    }
    if (own.state().isEmpty()) {
      if (!mayBeNew) {
        throw new BackupFailure("it has lost what earlier pulls had saved: " + BEGIN_AGAIN);
      }
      save(PullState.first(clock.instant()));
    }
    stamp();
  }

  private boolean create() throws InterruptedException {
    try {
      var _ = list(source);
    } catch (BackupFailure e) {
      throw new BackupFailure(
          "it can't be created, because the source can't be read: " + e.getMessage(), e);
    }
    if (!copier.transfer().createTarget()) {
      return false;
    }
    own = new Inventory(repository).received(true);
    return true;
  }

  void save(PullState state) throws InterruptedException {
    if (!own.state().equals(Optional.of(state))) {
      records.save(state);
      own = new ReceivedBackups(own.side(), own.receipts(), Optional.of(state));
    }
  }

  /** Lists the repository again, and records the receipt of what is new. */
  void refresh() throws InterruptedException {
    own = new Inventory(repository).received(true);
    stamp();
  }

  private void stamp() throws InterruptedException {
    if (!own.unstamped().isEmpty()) {
      records.stamp(own.unstamped(), clock.instant());
      own = new Inventory(repository).received(true);
    }
  }

  /** Accepts the source as it is. */
  void acknowledge() throws InterruptedException {
    PullState accepted = check(list(source.withStrictListings())).acknowledged();
    save(settings.chosenKeep().map(accepted::keeping).orElse(accepted));
  }

  /** Stores the retention, so that no later command without it lets the backups expire early. */
  void storeRetention() throws InterruptedException {
    Retention kept = state().keptWith(settings.keep());
    save(state().keeping(kept));
    if (!kept.equals(settings.keep())) {
      LOG.warn(
          "The earlier retention {} still applies. To shorten it, run the pull once with --acknowledge --keep {}",
          kept,
          settings.keep());
    }
  }

  /**
   * Copies all that is missing, in rounds. Each round lists the source again, because it replaces
   * and deletes snapshots meanwhile. A source that looks suspicious is still copied: the suspicion
   * may be wrong, and what arrives can do no harm.
   *
   * @return what is wrong with the source or the copy, apart from the state's suspicion
   */
  List<String> pull() throws InterruptedException {
    Map<String, Integer> attempts = new HashMap<>();
    int fruitless = 0;
    Instant begun = clock.instant();
    while (true) {
      List<String> problems = new ArrayList<>();
      Optional<SourceListing> listing = listSource(problems);
      if (listing.isEmpty()) {
        return problems;
      }
      PullPlan plan = plan(listing.get().side());
      List<String> missing = plan.missing();
      List<String> due =
          missing.stream()
              .filter(id -> attempts.getOrDefault(id, 0) < 2)
              .limit(plan.room())
              .toList();
      int arrived = round(due, plan.source(), attempts);
      fruitless = arrived > 0 ? 0 : fruitless + 1;
      if (arrived == due.size() || fruitless == MOST_FRUITLESS) {
        if (missing.size() > plan.room()) {
          problems.add(
              "The source has %d new snapshots, and at most %d a day are copied"
                  .formatted(missing.size(), PullPlan.MOST_A_DAY));
        } else if (arrived < missing.size()) {
          problems.add(lastFailure);
        }
        stopped(listing.get()).forEach(it -> problems.add("The source has stopped: " + it));
        return problems;
      }
      // A source that never stops offering snapshots must not keep its problems from being
      // reported.
      if (begun
          .plus(state().suspicion().isPresent() ? WHILE_SUSPICIOUS : LONGEST)
          .isBefore(clock.instant())) {
        problems.add("The copy is not complete. The next run continues it");
        return problems;
      }
    }
  }

  /** Copies some of these snapshots, and returns how many have arrived. */
  private int round(List<String> due, CopyPlan.Side from, Map<String, Integer> attempts)
      throws InterruptedException {
    int arrived = 0;
    for (List<String> batch : SnapshotCopier.batches(due, from, attempts::containsKey)) {
      LOG.info("Snapshots left to copy: {}", due.size() - arrived);
      String why = copier.copy(batch, from);
      Interruption.check();
      refresh();
      for (String id : batch) {
        if (own.side().contents().containsValue(from.contents().get(id))) {
          arrived++;
        } else {
          attempts.merge(id, 1, Integer::sum);
          lastFailure = "The snapshot %.8s can't be copied: %s".formatted(id, why);
        }
      }
    }
    return arrived;
  }

  /**
   * A deletion at the source can make restic skip a snapshot, or a listing incomplete. So a fault
   * or a suspicion counts only if it lasts. The suspicion is saved before anything is copied.
   */
  private Optional<SourceListing> listSource(List<String> problems) throws InterruptedException {
    listed = Optional.empty();
    for (int attempt = 1; listed.isEmpty(); attempt++) {
      SourceListing listing;
      try {
        listing = list(source.withStrictListings());
      } catch (BackupFailure e) {
        Interruption.check();
        if (attempt < LISTINGS) {
          continue;
        }
        problems.add("The source can't be read: " + e.getMessage());
        return listReadable();
      }
      PullState next = check(listing).next();
      if (next.suspicion().equals(state().suspicion()) || attempt > 1) {
        save(next);
        listed = Optional.of(listing);
      }
    }
    return listed;
  }

  private Optional<SourceListing> listReadable() throws InterruptedException {
    try {
      return Optional.of(list(source));
    } catch (BackupFailure reportedAlready) {
      return Optional.empty();
    }
  }

  private SourceListing list(Repository from) throws InterruptedException {
    return SourceListing.of(
        from, settings.work().resolve("source/snapshots.json"), clock.instant());
  }

  private SourceCheck check(SourceListing listing) {
    return new SourceCheck(listing.side(), listing.refused(), own.side(), state(), listing.at());
  }

  private PullPlan plan(CopyPlan.Side from) {
    return new PullPlan(
        from,
        own,
        state().keptWith(settings.keep()),
        clock.instant().atZone(ZoneId.systemDefault()));
  }

  private List<String> stopped(SourceListing listing) throws InterruptedException {
    Map<String, Boolean> mustRun = new HashMap<>();
    for (StoredSet stored : own.side().sets()) {
      // The last topology never expires here, so a forged one would fail every later pull.
      if (listing.side().of(stored.of()).topologies().isEmpty()) {
        continue;
      }
      try {
        for (Topology.Shard shard :
            new Inventory(repository).topology(stored).map(Topology::shards).orElse(List.of())) {
          mustRun.merge(
              stored.namespace() + "/" + shard.statefulSet(), !shard.hasLeft(), Boolean::logicalOr);
        }
      } catch (RuntimeException e) {
        Interruption.check();
        return List.of("the list of the shards of %s can't be read".formatted(stored.of()));
      }
    }
    SourceCheck check = check(listing);
    if (check.stopped(mustRun).isEmpty()) {
      return List.of();
    }
    for (StoredSet stored : own.side().sets()) {
      if (isRestoredBesideItsOriginal(stored)) {
        mustRun.put(stored.of(), false);
      }
    }
    return check.stopped(mustRun);
  }

  /** Such a set shares the repository by default, and is usually deleted soon. */
  private boolean isRestoredBesideItsOriginal(StoredSet stored) throws InterruptedException {
    Optional<Description> last = new Descriptions(stored.descriptions()).last();
    if (last.isEmpty()) {
      return false;
    }
    try {
      BsonDocument content = BsonDocument.parse(new Inventory(repository).read(last.get()));
      BsonDocument metadata = Replies.section(Replies.section(content, "statefulSet"), "metadata");
      return Replies.text(Replies.section(metadata, "labels"), Labels.RESTORED_FROM)
          .filter(it -> !it.equals(stored.namespace()))
          .isPresent();
    } catch (RuntimeException forged) {
      Interruption.check();
      return false;
    }
  }

  /** Deletes what has expired, and frees its space. The last pull must have had no problem. */
  void expire() throws InterruptedException {
    List<String> ids = plan(listed.orElseThrow().side()).expired();
    if (!ids.isEmpty()) {
      LOG.info("Deleting {} expired snapshots", ids.size());
      repository.delete(ids);
      refresh();
    }
    // A killed pull may have left unused data, too.
    while (repository.prune()) {
      LOG.info("Continuing to delete unused data");
    }
  }
}
