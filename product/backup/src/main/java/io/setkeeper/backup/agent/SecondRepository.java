package io.setkeeper.backup.agent;

import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.backup.task.AbortedException;
import io.setkeeper.backup.task.Interruption;
import io.setkeeper.core.state.ExponentialBackoff;
import io.setkeeper.mongodb.backup.SecondReport;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.repository.history.CopyPlan;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.restic.Inventory;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.restic.RepositoryKeys;
import io.setkeeper.repository.restic.RepositoryVariables;
import io.setkeeper.repository.restic.SnapshotTransfer;
import io.setkeeper.repository.sharding.ClusterBackups;
import io.setkeeper.repository.sharding.TopologyUpdate;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The second repository of a StatefulSet, which carries out a {@link CopyPlan} in rounds. Each
 * round lists the first repository again, so any pod can continue the work of another, and new
 * oplog does not wait for the whole history. Used by one thread at a time.
 */
final class SecondRepository {
  private static final Logger LOG = LoggerFactory.getLogger(SecondRepository.class);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final ExponentialBackoff RETRY =
      new ExponentialBackoff(Duration.ofSeconds(30), HOUR);

  /**
   * What the backup process knows of its set.
   *
   * @param set the {@code replicaSetId}
   * @param formerShards the StatefulSets that have left the cluster of these config servers, and
   *     have no process of their own
   */
  record Source(String set, boolean isSharded, List<String> formerShards) {}

  /** A snapshot that could not be copied. */
  private record Failure(String why, Instant at, Duration pause) {}

  private final RetentionGuard guard;
  private final String address;
  private final Repository first;
  private final Repository second;
  private final SnapshotCopier copier;
  private final Path directory;
  private final BooleanSupplier isTakingBackup;
  private final InstantSource clock;
  private final Map<String, Failure> failures = new HashMap<>();
  private Optional<CopyPlan.Side> listed = Optional.empty();
  private List<Window> windows = List.of();
  private List<String> missing = List.of();
  private String fault = "";
  private String retentionFault = "";
  private String listingFault = "";
  private Instant nextExpiry;
  private boolean hasUnusedData;
  private List<String> topologiesRead = List.of();
  private volatile Optional<ClusterBackups> cluster = Optional.empty();

  /**
   * A repository that has not been read.
   *
   * @param ofFirst settings that have a second repository
   * @param isTakingBackup whether a base backup or its restore test is in progress
   */
  SecondRepository(
      BackupSettings ofFirst, Path work, BooleanSupplier isTakingBackup, InstantSource clock) {
    RepositoryVariables both = new RepositoryVariables(ofFirst.environment());
    RepositoryVariables own = both.second().orElseThrow();
    this.address = own.address();
    this.first = new Repository(both.all(), ofFirst.of(), work.resolve("restic")).withoutLocks();
    this.second =
        new Repository(own.all(), ofFirst.of(), work.resolve("restic"))
            .withStrictListings()
            .withoutLocks();
    this.guard = new RetentionGuard(second, new BackupSettings(own.all()).keep(), true);
    this.directory = work.resolve("second");
    this.copier =
        new SnapshotCopier(
            new SnapshotTransfer(both.first(), own, directory),
            "the second repository",
            this::yieldDisk);
    this.isTakingBackup = isTakingBackup;
    this.clock = clock;
    this.nextExpiry = clock.instant().plus(Duration.ofMinutes(30));
  }

  Repository repository() {
    return second;
  }

  RetentionGuard guard() {
    return guard;
  }

  /** Any thread may call this. */
  Optional<ClusterBackups> cluster() {
    return cluster;
  }

  SecondReport report() {
    Stream<String> ofSnapshots =
        missing.stream().flatMap(id -> Stream.ofNullable(failures.get(id))).map(Failure::why);
    return new SecondReport(
        address,
        windows,
        missing.size(),
        Stream.concat(Stream.of(fault, listingFault, retentionFault), ofSnapshots)
            .filter(it -> !it.isEmpty())
            .findFirst()
            .orElse(""));
  }

  /** Forgets the listing, because another process may write to the repository. */
  void release() {
    listed = Optional.empty();
  }

  /**
   * Copies at most one batch of small snapshots and one base backup, and applies the retention if
   * that is due.
   *
   * @param out receives the state before a long copy, and at the end
   * @return whether the next round should follow at once
   */
  boolean round(Source source, Consumer<SecondReport> out) throws InterruptedException {
    boolean hasMore = false;
    try {
      boolean isKnown = listed.isPresent();
      CopyPlan.Side own = isKnown ? listed.get() : open(source);
      CopyPlan plan = plan(source, listFirst(source), own);
      if (!isKnown) {
        // Only the first plan shows that this is not the first repository.
        var _ = guard.load(source.set(), own.of(first.of()).backups());
        plan = plan(source, plan.first(), own);
      }
      fault = "";
      for (List<String> batch : batches(plan.first(), heldBack(plan))) {
        if (plan.first().baseBackups().containsAll(batch)) {
          out.accept(report());
        }
        String why = copier.copy(batch, plan.first());
        plan = plan(source, plan.first(), list(source));
        batch.stream().filter(missing::contains).forEach(id -> failed(id, why));
        hasMore |= !missing.containsAll(batch);
      }
      if (listingFault.isEmpty() && !nextExpiry.isAfter(clock.instant())) {
        expire(plan);
      }
    } catch (BackupFailure e) {
      Interruption.check();
      release();
      fault = FailureReason.of(e);
    }
    out.accept(report());
    return hasMore && fault.isEmpty() && !missing.isEmpty();
  }

  private CopyPlan plan(Source source, CopyPlan.Side from, CopyPlan.Side to) {
    CopyPlan plan =
        new CopyPlan(
            from,
            to,
            source.set(),
            guard.kept(),
            clock.instant().atZone(ZoneId.systemDefault()),
            source.isSharded());
    if (plan.isSameRepository()) {
      windows = List.of();
      throw new BackupFailure(
          "it is the first repository, or a copy of its files. Use an empty bucket or directory");
    }
    missing = plan.missing();
    failures.keySet().retainAll(missing);
    return plan;
  }

  /**
   * The topologies that must not be copied. A first repository that was created again begins
   * without the history of the shards, until the {@link TopologyWriter} has taken that from {@link
   * #cluster()}.
   */
  private List<String> heldBack(CopyPlan plan) throws InterruptedException {
    StoredSet source = plan.first().of(first.of());
    StoredSet own = plan.second().of(first.of());
    try {
      Optional<Topology> kept = keptTopology(own);
      cluster = kept.map(it -> ClusterBackups.of(own, it, plan.second().sets()));
      if (kept.isEmpty()
          || Collections.disjoint(missing, source.topologies())
          || new TopologyUpdate(new Inventory(first).topology(source).orElseThrow())
              .includes(kept.get())) {
        return List.of();
      }
    } catch (BackupFailure e) {
      listingFault = "the list of shards can't be read: " + e.getMessage();
    }
    return source.topologies();
  }

  /**
   * A damaged topology must not hold back its replacement, so the last one that was read counts.
   * After any other failure, the topology is unknown.
   */
  private Optional<Topology> keptTopology(StoredSet own) throws InterruptedException {
    if (!own.topologies().equals(topologiesRead)) {
      try {
        Optional<Topology> read = new Inventory(second).topology(own);
        topologiesRead = own.topologies();
        return read;
      } catch (BackupFailure e) {
        Interruption.check();
        if (!Repository.isDamage(e)) {
          throw e;
        }
      }
    }
    return cluster.map(ClusterBackups::topology);
  }

  private List<List<String>> batches(CopyPlan.Side from, List<String> heldBack) {
    List<String> due = new ArrayList<>(missing);
    due.removeAll(heldBack);
    failures.forEach((id, it) -> {
      if (it.at().plus(it.pause()).isAfter(clock.instant())) {
        due.remove(id);
      }
    });
    if (isTakingBackup.getAsBoolean()) {
      // The restore test may still discard the newest one.
      from.of(first.of()).backups().copies().reversed().stream()
          .limit(1)
          .forEach(it -> due.remove(it.id()));
    }
    return SnapshotCopier.batches(due, from, failures::containsKey);
  }

  /** A new base backup is about as large as the staged one, and must not fail because of it. */
  private void yieldDisk(long staged) {
    if (isTakingBackup.getAsBoolean() && DiskSpace.ofProcess().room(directory) < 2 * staged) {
      throw new AbortedException("a new base backup needs the disk space");
    }
  }

  private void failed(String id, String why) {
    Duration last = Optional.ofNullable(failures.get(id)).map(Failure::pause).orElse(Duration.ZERO);
    failures.put(
        id,
        new Failure(
            "the snapshot %.8s can't be copied: %s".formatted(id, why),
            clock.instant(),
            RETRY.after(last)));
  }

  private void expire(CopyPlan plan) throws InterruptedException {
    nextExpiry = clock.instant().plus(HOUR);
    List<String> ids = plan.expired(first.of());
    release();
    try {
      hasUnusedData |= !Collections.disjoint(ids, plan.second().baseBackups());
      second.delete(ids);
      windows = plan.second().of(first.of()).backups().without(ids).clearWindows();
      hasUnusedData = hasUnusedData && second.prune();
      nextExpiry = hasUnusedData ? clock.instant() : nextExpiry;
      retentionFault = "";
    } catch (BackupFailure e) {
      String why = "old backups can't be deleted: " + FailureReason.of(e);
      LOG.info("In the second repository, {}", why);
      // Another set of the cluster may be copying a base backup.
      retentionFault = why.contains(RepositoryKeys.LOCKED) ? retentionFault : why;
    }
  }

  private CopyPlan.Side open(Source source) throws InterruptedException {
    try {
      return list(source);
    } catch (BackupFailure e) {
      // One that had backups a moment ago is unavailable, and must not be replaced.
      if (windows.isEmpty() && copier.transfer().createTarget()) {
        return list(source);
      }
      throw e;
    }
  }

  private CopyPlan.Side list(Source source) throws InterruptedException {
    CopyPlan.Side side = new Inventory(second).side(statefulSets(source));
    listed = Optional.of(side);
    windows = side.of(first.of()).backups().clearWindows();
    return side;
  }

  /** If restic skips a snapshot, the others are still copied, but the copy is not complete. */
  private CopyPlan.Side listFirst(Source source) throws InterruptedException {
    listingFault = "";
    try {
      return new Inventory(first.withStrictListings()).side(statefulSets(source));
    } catch (BackupFailure mayBeIncomplete) {
      listingFault =
          "the first repository can't be listed completely: " + mayBeIncomplete.getMessage();
    }
    try {
      return new Inventory(first).side(statefulSets(source));
    } catch (BackupFailure e) {
      throw new BackupFailure("the first repository can't be listed: " + e.getMessage(), e);
    }
  }

  private List<String> statefulSets(Source source) {
    String namespace = first.of().substring(0, first.of().indexOf('/') + 1);
    return Stream.concat(
            Stream.of(first.of()), source.formerShards().stream().map(namespace::concat))
        .toList();
  }
}
