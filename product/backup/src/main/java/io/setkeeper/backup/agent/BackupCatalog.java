package io.setkeeper.backup.agent;

import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.core.backup.RestoreTestPod;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.mongodb.backup.BackupLoss;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.BaseBackupProgress;
import io.setkeeper.mongodb.backup.HeldRetention;
import io.setkeeper.mongodb.backup.Integrity;
import io.setkeeper.mongodb.backup.RecoveryTime;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.mongodb.backup.SecondReport;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.history.RecoveryEstimate;
import io.setkeeper.repository.history.RecoveryTarget;
import io.setkeeper.repository.history.Verification;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * What this process knows of the repository's content, so that it need not ask restic all the time.
 * It reports each change, as long as this process makes the backups.
 */
final class BackupCatalog {
  /** A periodic task whose failure does not stop the backups. */
  enum Maintenance {
    RETENTION("old backups can't be deleted: "),
    PRUNE("the space of deleted backups can't be freed: "),
    INTEGRITY("the repository's integrity can't be checked: "),
    SECOND_INTEGRITY("the second repository's integrity can't be checked: "),
    TOPOLOGY("the list of the cluster's shards is not up to date: ");

    private final String effect;

    Maintenance(String effect) {
      this.effect = effect;
    }
  }

  private final Set<Maintenance> failing = EnumSet.noneOf(Maintenance.class);
  private final Map<Maintenance, String> maintenanceFaults = new EnumMap<>(Maintenance.class);
  private final Consumer<Optional<BackupReport>> out;
  private final Optional<Duration> period;
  private final List<String> discarded = new ArrayList<>();
  private Backups backups = Backups.NONE;
  private Optional<String> current = Optional.empty();
  private String trouble = "";

  /** The trouble that remains when that of the archive is over. */
  private String ownTrouble = "";

  private boolean isArchiveTroubled;
  private String snapshotFault = "";
  private BaseBackupProgress progress = BaseBackupProgress.NONE;
  private Optional<Topology> topology = Optional.empty();
  private Optional<Integrity> integrity = Optional.empty();
  private RecoveryTarget target = new RecoveryTarget.Disabled();
  private int membersPerNode = 1;
  private boolean hasRestoreTest = true;
  private boolean hasTestJob;
  private Optional<MongoVersion> release = Optional.empty();
  private RestoreTestPod testPod = RestoreTestPod.NONE;
  private Optional<RestoreTestResult> overdue = Optional.empty();
  private long fulfilledRequests;
  private Optional<SecondReport> second = Optional.empty();
  private Optional<BackupLoss> loss = Optional.empty();
  private Optional<Instant> seen = Optional.empty();
  private List<HeldRetention> heldRetentions = List.of();
  private long losses;
  private long term;
  private List<Window> atTakeover = List.of();

  /** The base backup of the present attempt, which its restore test may discard. */
  private List<String> onTrial = List.of();

  private String lastOwn = "";
  private boolean onDuty;
  private boolean isUnreachable;

  /**
   * An empty catalog.
   *
   * @param out receives the report; empty while another process makes the backups
   * @param period the time of which every second is kept
   */
  BackupCatalog(Consumer<Optional<BackupReport>> out, Optional<Duration> period) {
    this.out = out;
    this.period = period;
  }

  /** An empty catalog of a process that deletes nothing. */
  BackupCatalog(Consumer<Optional<BackupReport>> out) {
    this(out, Optional.empty());
  }

  /**
   * Begins with what the repository has now. From now on, only this process writes to it.
   *
   * @param set the {@code replicaSetId} of the present replica set; empty if it is not known
   */
  synchronized void begin(Backups read, Optional<String> set) {
    backups = read;
    term++;
    seen = Optional.of(Instant.now());
    isUnreachable = false;
    atTakeover = read.windows();
    current = set;
    failing.clear();
    maintenanceFaults.clear();
    trouble = "";
    ownTrouble = "";
    onDuty = true;
    report();
  }

  /** From now on, another process may write to the repository. */
  synchronized void end() {
    onDuty = false;
    report();
  }

  synchronized boolean isOnDuty() {
    return onDuty;
  }

  /** A number that changes whenever this process begins again. */
  synchronized long term() {
    return term;
  }

  /** The seconds that the repository had then. */
  synchronized List<Window> atTakeover() {
    return atTakeover;
  }

  /** The {@code replicaSetId}; an empty text if it is not known. */
  synchronized String set() {
    return current.orElse("");
  }

  /** These backups without the base backups that were discarded, or may still be. */
  synchronized Backups withoutDiscardable(Backups all) {
    return all.without(discarded).without(onTrial);
  }

  /** Whether it is the last base backup of this process. */
  synchronized boolean isOwn(BaseBackup copy) {
    return copy.id().equals(lastOwn);
  }

  synchronized Optional<BackupLoss> loss() {
    return loss;
  }

  /** The number of losses that this process has found. */
  synchronized long losses() {
    return losses;
  }

  synchronized void lost(BackupLoss next) {
    losses++;
    hasLoss(Optional.of(loss.map(it -> it.plus(next)).orElse(next)));
  }

  synchronized void hasLoss(Optional<BackupLoss> now) {
    if (!now.equals(loss)) {
      loss = now;
      report();
    }
  }

  synchronized void hasHeldRetentions(List<HeldRetention> now) {
    if (!now.equals(heldRetentions)) {
      heldRetentions = now;
      report();
    }
  }

  synchronized void wasSeen(Instant now) {
    seen = Optional.of(now);
    isUnreachable = false;
    report();
  }

  /** Notes that the repository is missing or can't be listed, until it is seen again. */
  synchronized void wasMissed() {
    if (!isUnreachable) {
      isUnreachable = true;
      report();
    }
  }

  synchronized Backups backups() {
    return backups;
  }

  synchronized void add(OplogSegment segment) {
    backups = backups.plus(segment);
    isUnreachable = false;
    report();
  }

  synchronized void add(BaseBackup copy) {
    backups = backups.plus(copy);
    onTrial = List.of(copy.id());
    lastOwn = copy.id();
    trouble = "";
    ownTrouble = "";
    report();
  }

  synchronized void add(Verification restoreTest) {
    backups = backups.union(Backups.NONE.plus(restoreTest));
    overdue = Optional.empty();
    report();
  }

  synchronized void remove(List<String> ids) {
    backups = backups.without(ids);
    report();
  }

  /** Removes snapshots that are gone. The pod before this one may have saved a longer segment. */
  synchronized void replace(List<String> gone, List<OplogSegment> listed) {
    backups = backups.union(new Backups(List.of(), listed));
    remove(gone);
  }

  /** Removes a base backup that mongod can't open. It stays removed even if its deletion fails. */
  synchronized void discard(BaseBackup copy) {
    discarded.add(copy.id());
    remove(discarded);
  }

  /**
   * Replaces the content with a new listing, and keeps what was added while restic ran.
   *
   * @param before the content before the listing started
   * @throws BackupFailure if the listing is implausible
   */
  synchronized void refresh(Backups before, Backups listed) {
    checkPlausible(before, listed);
    backups = listed.without(discarded).union(backups.without(before.ids()));
    report();
  }

  /** restic takes a REST server's status 404 for an empty repository, and prints no warning. */
  static void checkPlausible(Backups before, Backups listed) {
    if (listed.ids().isEmpty() && !before.ids().isEmpty()) {
      throw new BackupFailure("the repository lists no snapshots, although it had some before");
    }
  }

  /** Notes what keeps the next base backup from being made; empty if nothing does any more. */
  synchronized void hasTrouble(String now) {
    trouble = now;
    // While the archive has trouble too, the cause is usually the same.
    ownTrouble = isArchiveTroubled ? "" : now;
    report();
  }

  /** Notes what keeps the oplog from the repository; empty if nothing does any more. */
  synchronized void hasArchiveTrouble(String now) {
    isArchiveTroubled = !now.isEmpty();
    trouble = isArchiveTroubled ? now : ownTrouble;
    report();
  }

  /** Notes why the last base backup was not taken from a VolumeSnapshot; empty if it was. */
  synchronized void hasSnapshotFault(String now) {
    snapshotFault = now;
    report();
  }

  /**
   * Reports a task from its second failure in a row: another set's prune can cause a single one.
   */
  synchronized void failed(Maintenance task, String cause) {
    if (!failing.add(task)) {
      maintenanceFaults.put(task, task.effect + cause);
      report();
    }
  }

  synchronized void succeeded(Maintenance task) {
    failing.remove(task);
    if (maintenanceFaults.remove(task) != null) {
      report();
    }
  }

  /** Notes the shards of the cluster whose config servers these are. */
  synchronized void hasTopology(Topology now) {
    if (!topology.equals(Optional.of(now))) {
      topology = Optional.of(now);
      report();
    }
  }

  synchronized void hasSecond(Optional<SecondReport> now) {
    if (!now.equals(second)) {
      second = now;
      report();
    }
  }

  synchronized void hasIntegrity(Integrity now) {
    integrity = Optional.of(now);
    report();
  }

  /** Sets the recovery time target of the following reports. */
  synchronized void hasTarget(RecoveryTarget now) {
    target = now;
  }

  /** Sets whether the following reports have the results and the rates of restore tests. */
  synchronized void hasRestoreTest(boolean now) {
    hasRestoreTest = now;
  }

  /** Notes that a CronJob runs the restore tests, with a mongod of this release. */
  synchronized void hasTestJob(Optional<MongoVersion> ofMongod) {
    hasRestoreTest = true;
    hasTestJob = true;
    release = ofMongod;
  }

  /** Whether the CronJob has a base backup to test. */
  synchronized boolean awaitsRestoreTest() {
    return hasTestJob && current.flatMap(it -> backups.dueRestoreTest(it, release)).isPresent();
  }

  /**
   * Notes what the CronJob's pod is doing.
   *
   * @param fault replaces the last result
   */
  synchronized void hasTestPod(RestoreTestPod now, Optional<RestoreTestResult> fault) {
    if (!now.equals(testPod) || !fault.equals(overdue)) {
      testPod = now;
      overdue = fault;
      report();
    }
  }

  /** Whether the CronJob's pod is reading the repository, which keeps restic from deleting. */
  synchronized boolean isBeingTested() {
    return !testPod.running().isEmpty() && overdue.isEmpty();
  }

  private RestoreTestResult withOwnRemedy(RestoreTestResult test) {
    return hasTestJob
        ? new RestoreTestResult(test.ended(), test.took(), DiskSpace.inRestoreTestJob(test.fault()))
        : test;
  }

  private Optional<BaseBackupProgress.AwaitedTest> awaitedTest() {
    if (!awaitsRestoreTest()) {
      return Optional.empty();
    }
    Instant tested = Instant.ofEpochSecond(backups.testedThrough(set()));
    return Optional.of(new BaseBackupProgress.AwaitedTest(tested, testPod.state()));
  }

  synchronized boolean isRestoreTestDisabled() {
    return !hasRestoreTest;
  }

  /** No later test would replace a result from before the tests were turned off. */
  private Backups reported() {
    return hasRestoreTest ? backups : new Backups(backups.copies(), backups.segments());
  }

  /** Sets the most members that share a node, for the estimate in the following reports. */
  synchronized void hasMembersPerNode(int now) {
    membersPerNode = now;
  }

  synchronized Optional<RecoveryTime> recovery() {
    return current.flatMap(set -> RecoveryEstimate.ofSet(reported(), set, membersPerNode, target));
  }

  /** Notes that a base backup that a user requested is complete. */
  synchronized void fulfilledRequest() {
    fulfilledRequests++;
  }

  synchronized long fulfilledRequests() {
    return fulfilledRequests;
  }

  /** Whether no base backup is in progress. */
  synchronized boolean isIdle() {
    return progress.step().isEmpty();
  }

  /** Notes how far the present base backup has come. */
  synchronized void hasProgress(UnaryOperator<BaseBackupProgress> change) {
    progress = change.apply(progress);
    onTrial = isIdle() ? List.of() : onTrial;
    report();
  }

  /** Notes what this process is doing for the present base backup; empty if there is none. */
  void hasStep(String step) {
    hasProgress(it -> it.withStep(step));
  }

  /** Reports why there are no new backups, although another process does not make them either. */
  synchronized void cantBegin(String why) {
    onDuty = true;
    hasTrouble(why);
  }

  private void report() {
    out.accept(onDuty ? Optional.of(state()) : Optional.empty());
  }

  synchronized BackupReport state() {
    return new BackupReport(
        Instant.EPOCH,
        backups.clearWindows(),
        backups.copies().stream()
            .reduce((_, later) -> later)
            .map(copy -> Instant.ofEpochSecond(copy.at().seconds())),
        overdue.or(reported()::lastRestoreTest).map(this::withOwnRemedy),
        trouble,
        current.map(backups::earlier).orElse(List.of()),
        snapshotFault,
        period,
        progress.withAwaited(awaitedTest()),
        topology,
        List.copyOf(maintenanceFaults.values()),
        recovery(),
        integrity,
        second,
        loss,
        // Without backups, a report that changes every minute would pass for progress.
        seen.filter(_ -> !backups.windows().isEmpty()),
        !hasRestoreTest,
        backups.unclear(),
        heldRetentions,
        isUnreachable);
  }
}
