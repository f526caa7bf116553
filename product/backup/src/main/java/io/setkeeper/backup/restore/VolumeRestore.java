package io.setkeeper.backup.restore;

import com.mongodb.MongoException;
import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.backup.mongod.ClusterRewrite;
import io.setkeeper.backup.mongod.InitialSyncNeeded;
import io.setkeeper.backup.mongod.MemberRecovery;
import io.setkeeper.backup.mongod.Omission;
import io.setkeeper.backup.mongod.OplogRestart;
import io.setkeeper.backup.mongod.ReplayFailure;
import io.setkeeper.backup.mongod.ReplayMode;
import io.setkeeper.backup.mongod.Restoration;
import io.setkeeper.backup.mongod.RestoredCredentials;
import io.setkeeper.backup.mongod.RestoredSet;
import io.setkeeper.backup.mongod.Supervision;
import io.setkeeper.backup.mongod.Versions;
import io.setkeeper.backup.oplog.RestoreScope;
import io.setkeeper.backup.oplog.SegmentParts;
import io.setkeeper.backup.task.AbortedException;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.repository.RestoreFailure;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.history.RecoveryEstimate;
import io.setkeeper.repository.history.RecoveryPlan;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.sharding.ClusterAddresses;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The restore of one member's files from the repository. If a base backup is damaged, it uses an
 * older one. If that does not help, or the oplog is damaged, it uses the second repository. For
 * single collections, it tries a {@link PartialFetch} first.
 */
record VolumeRestore(
    BackupSettings settings,
    RestoredMembers members,
    ReplayMode firstMode,
    RestoreScope scope,
    Path work,
    Consumer<String> out) {
  /**
   * Fills the empty data directory.
   *
   * @throws InitialSyncNeeded if a further member should not use restored files
   */
  void run() throws IOException, InterruptedException {
    RestoreRepository source = RestoreRepository.open(settings, work, out);
    ReportText text = new ReportText(Instant.now(), ZoneId.systemDefault());
    Backups backups = source.backups();
    if (LatestTime.isWanted(settings, backups.clearWindows())) {
      LatestTime.whichSet(settings, backups, text).ifPresent(out);
      new VolumeRestore(
              LatestTime.in(settings, backups.clearWindows()), members, firstMode, scope, work, out)
          .run();
      return;
    }
    try {
      restore(source, text);
    } catch (BackupFailure | AbortedException e) {
      if (!ReadFailure.isIn(e) || !mayAnotherAttemptHelp(e)) {
        throw e;
      }
      RestoreRepository second =
          source
              .second(settings.restoreTo(), "has failed: " + e.getMessage(), out)
              .orElseThrow(() -> e);
      new RestoredVolume(settings).clear();
      restore(second, text);
    }
  }

  private void restore(RestoreRepository source, ReportText text)
      throws IOException, InterruptedException {
    Repository repository = source.repository();
    Backups backups = source.backups();
    Limit target = settings.restoreTo();
    List<RecoveryPlan> plans = backups.plans(target);
    if (plans.isEmpty()) {
      LatestTime.requireOneHistory(settings, backups, text);
      throw new BackupFailure(
          "%s can't be restored. %s"
              .formatted(text.words(target), text.instead(backups.clearWindows())));
    }
    checkSize(repository, plans.getFirst().copy());
    Backups own = backups.only(plans.getFirst().copy().set());
    Optional<Duration> total = estimate(backups, plans.getFirst());
    try (RestoreProgress _ =
        new RestoreProgress(
            Duration.ofSeconds(30), passed -> out.accept(ReportText.estimate(total, passed)))) {
      if (!PartialFetch.isWorthwhile(scope, plans.getFirst().copy())
          || !restoreInPart(source, plans.getFirst(), own, text)) {
        restoreWhole(source, plans, own, text);
      }
    }
    out.accept("Restored the data of " + text.words(target));
  }

  /** Returns false, and leaves no files, if the whole base backup has to be fetched instead. */
  private boolean restoreInPart(
      RestoreRepository source, RecoveryPlan plan, Backups own, ReportText text)
      throws IOException, InterruptedException {
    FetchedBackup fetched = begin(source.repository(), plan, text);
    RestoredCredentials credentials = credentials(source, plan.copy().set());
    try {
      watched(() -> {
        Omission omission = new PartialFetch(settings, fetched, own, scope, work, out).run();
        tellReplay(text);
        replay(fetched, own, credentials, firstMode, scope, Optional.of(omission));
      });
      return true;
    } catch (BackupFailure | MongoException | AbortedException e) {
      // A whole restore reads less of the archive, but needs more of everything else.
      if (!mayAnotherAttemptHelp(e) || (e instanceof AbortedException && !ReadFailure.isIn(e))) {
        throw e;
      }
      out.accept("Using the whole base backup, because " + FailureReason.of(e));
      new RestoredVolume(settings).clear();
      return false;
    }
  }

  private void restoreWhole(
      RestoreRepository source, List<RecoveryPlan> plans, Backups own, ReportText text)
      throws IOException, InterruptedException {
    Repository repository = source.repository();
    FetchedBackup fetched = fetch(repository, plans, text);
    RestoredCredentials credentials = credentials(source, plans.getFirst().copy().set());
    RecoveryPlan plan = fetched.plan();
    try {
      apply(fetched, own, credentials, text);
    } catch (BackupFailure e) {
      // A base backup that mongod can't open is deleted by its restore test. A set can end before
      // that.
      boolean mayBeUnverified = plan.copy().equals(own.copies().getLast());
      if (!mayBeUnverified || plan.equals(plans.getLast()) || !mayAnotherAttemptHelp(e)) {
        throw e;
      }
      out.accept("Falling back to an older base backup, because " + e.getMessage());
      new RestoredVolume(settings).clear();
      try {
        apply(
            fetch(repository, plans.subList(plans.indexOf(plan) + 1, plans.size()), text),
            own,
            credentials,
            text);
      } catch (BackupFailure older) {
        e.addSuppressed(older);
        throw isSharded(older) ? older : e;
      }
    }
  }

  /** Only the first member changes users, and only with authentication do they matter. */
  private RestoredCredentials credentials(RestoreRepository source, String set)
      throws InterruptedException {
    MongodAccess access = settings.access();
    boolean replacesPasswords =
        Boolean.parseBoolean(settings.environment().get(RestoreProtocol.NEW_PASSWORDS));
    boolean locks =
        members.isFirst()
            && members.use() != RestoredSet.Use.INTERNAL
            && !replacesPasswords
            && (access.credentials().isPresent() || access.keyFile().isPresent());
    return new RestoredCredentials(
        access.credentials(),
        replacesPasswords,
        members.isStaging(),
        locks
            ? new RevocationSearch(settings, settings.restoreTo(), work, out)
                    .run(source.repository(), source.all(), set)
                ::isRevoked
            : (_, _) -> false);
  }

  /**
   * Recovers the fetched base backup to the target, as a member of a new set. If mongod fails, a
   * second attempt uses none of the means that make a replay faster.
   */
  private void apply(
      FetchedBackup fetched, Backups own, RestoredCredentials credentials, ReportText text)
      throws IOException, InterruptedException {
    tellReplay(text);
    try {
      watched(() -> replay(fetched, own, credentials, firstMode, scope, Optional.empty()));
    } catch (BackupFailure e) {
      if (!(e.getCause() instanceof ReplayFailure) || !mayAnotherAttemptHelp(e)) {
        throw e;
      }
      out.accept("Starting again with a slower replay, because " + e.getMessage());
      new RestoredVolume(settings).clear();
      watched(() -> fetched.fetchCopy(settings.data()));
      watched(() ->
          replay(
              fetched,
              own,
              credentials,
              ReplayMode.CONSERVATIVE,
              RestoreScope.ALL,
              Optional.empty()));
    }
  }

  private void tellReplay(ReportText text) {
    out.accept("Applying the oplog up to " + text.words(settings.restoreTo()));
  }

  /** The share of single collections in the replay and the validation is not known. */
  private Optional<Duration> estimate(Backups backups, RecoveryPlan plan) {
    return RecoveryEstimate.ofVolume(backups, plan).filter(_ -> scope.equals(RestoreScope.ALL));
  }

  private void watched(SpaceWatch.Work step) throws InterruptedException {
    SpaceWatch.ofRestore(DiskSpace.ofProcess(), settings, work).during(step);
  }

  private void replay(
      FetchedBackup fetched,
      Backups own,
      RestoredCredentials credentials,
      ReplayMode mode,
      RestoreScope replayed,
      Optional<Omission> omission)
      throws InterruptedException {
    Restoration restoration =
        new Restoration(
            settings.program(),
            settings.data(),
            Supervision.telling(out),
            mode,
            replayed,
            settings.fileOptions(),
            omission);
    OpTime copied = fetched.plan().copy().at();
    Optional<ClusterRewrite> cluster =
        ClusterAddresses.in(settings.environment())
            .map(to -> new ClusterRewrite(to, settings.isReadOnly(), out));
    RestoredSet set = members.set(fetched.plan().copy(), fetched.copyBytes());
    // Each member validates an untested base backup, because another may have used an older one.
    // An in-place restore always validates, while the original still serves the clients.
    boolean validates = !own.hasPassed(fetched.plan().copy()) || members.isStaging();
    MemberRecovery recovery = new MemberRecovery(restoration, set, cluster, credentials, validates);
    Instant begun = Instant.now();
    OpTime last =
        members.isFirst() ? recovery.first(copied, fetched) : recovery.further(copied, fetched);
    if (!members.isFirst()) {
      new JoinCheck(members).run(set.id(last), last, Duration.between(begun, Instant.now()));
    }
    if (members.isStaging()) {
      prepareSwitch(last);
    }
  }

  /** The first member may have aborted a transaction that is open on the others. */
  private void prepareSwitch(OpTime last) throws InterruptedException {
    OplogRestart oplog = SwitchJob.oplog(settings, out);
    if (!oplog.isPossible()) {
      return;
    }
    out.accept("Preparing the oplog for the switch");
    Optional<Long> end = oplog.prepare(last);
    if (end.isEmpty() && !members.isFirst()) {
      throw new InitialSyncNeeded("a transaction was open at the target time");
    }
    end.map(it -> RestoreProtocol.OPLOG_END + it).ifPresent(out);
  }

  private void checkSize(Repository repository, BaseBackup copy) throws InterruptedException {
    if (!members.isFirst()
        && !members.isStaging()
        && !members.allRestore(SegmentParts.bytes(repository.contents().files(copy.id())))) {
      throw new InitialSyncNeeded("the base backup is small");
    }
  }

  private static boolean mayAnotherAttemptHelp(RuntimeException e) {
    return !FailureReason.of(e).contains(Repository.FULL) && !isSharded(e);
  }

  private static boolean isSharded(RuntimeException e) {
    return RestoreFailure.of(e)
        .filter(it -> it.code() == RestoreFailure.Code.SHARDED_DATA)
        .isPresent();
  }

  /** Fetches the first undamaged base backup among the plans, if the disk has room for its plan. */
  private FetchedBackup fetch(Repository repository, List<RecoveryPlan> plans, ReportText text)
      throws IOException, InterruptedException {
    Path data = settings.data();
    FetchedBackup fetched = begin(repository, plans.getFirst(), text);
    try {
      if (!settings.isAnyway()) {
        RestoreSpace.check(fetched, DiskSpace.ofProcess(), data, work);
      }
      if (members.isFirstOfNewSet() && members.allRestore(fetched.copyBytes())) {
        out.accept(RestoreProtocol.ALL_MEMBERS);
      }
      long spare =
          RestoreSpace.spare(fetched, fetched.copyBytes(), DiskSpace.ofProcess(), data, work);
      watched(() -> fetched.fetchCopyAndFirstOplog(data, List.of(), spare));
      return fetched;
    } catch (BackupFailure e) {
      if (plans.size() == 1 || !mayAnotherAttemptHelp(e)) {
        throw e;
      }
      out.accept("Falling back to an older base backup instead of " + e.getMessage());
      new RestoredVolume(settings).clear();
      try {
        return fetch(repository, plans.subList(1, plans.size()), text);
      } catch (BackupFailure older) {
        e.addSuppressed(older);
        throw e;
      }
    }
  }

  private FetchedBackup begin(Repository repository, RecoveryPlan plan, ReportText text)
      throws InterruptedException {
    checkRelease(plan.copy());
    Instant copied = Instant.ofEpochSecond(plan.copy().at().seconds());
    out.accept(
        "Fetching the base backup of %s and the oplog that follows it"
            .formatted(text.words(copied)));
    return new FetchedBackup(repository, plan, work.resolve("oplog"));
  }

  private void checkRelease(BaseBackup copy) {
    Optional<MongoVersion> needed =
        Versions.release(settings.program()).flatMap(copy::needsInsteadOf);
    if (needed.isPresent()) {
      throw RestoreFailure.Code.OTHER_VERSION.failure(
          "the copy for that second needs MongoDB " + needed.get(), String.valueOf(needed.get()));
    }
  }
}
