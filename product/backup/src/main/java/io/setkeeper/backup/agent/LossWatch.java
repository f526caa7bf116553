package io.setkeeper.backup.agent;

import com.mongodb.MongoException;
import io.setkeeper.backup.task.Interruption;
import io.setkeeper.core.backup.Retention;
import io.setkeeper.mongodb.backup.BackupCheckpoint;
import io.setkeeper.mongodb.backup.BackupLoss;
import io.setkeeper.mongodb.backup.BackupRequest;
import io.setkeeper.mongodb.backup.SidecarPaths;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.repository.history.Backups;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The watch for backups that disappear. It compares the names of the repository's snapshots with
 * the catalog, and after a takeover the catalog with the last {@link BackupCheckpoint}.
 *
 * <p>Why our own deletions are no loss: only what the retention keeps is expected, and no base
 * backup that may still be discarded. The retention deletes only after a checkpoint without its
 * snapshots is stored. {@link UnsettledBackups} covers the deletions of the process before this
 * one. It needs that process's checkpoint, so no snapshot counts as lost until the checkpoint has
 * been read. A prune deletes no snapshot. A request that fails says nothing.
 */
final class LossWatch {
  private static final Logger LOG = LoggerFactory.getLogger(LossWatch.class);
  private static final String DATA = "data or index files";
  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final Duration EVERY = Duration.ofMinutes(1);
  private static final Duration CONFIRMATION = Duration.ofSeconds(15);

  /** For this long after a checkpoint, a process that stores none may have made the backups. */
  private static final Duration MARGIN = Duration.ofMinutes(10);

  /** For this long after a takeover, the process before this one may not know of it. */
  static final Duration OVERLAP = Duration.ofSeconds(20);

  /** The looks in a row after which a missing repository, or an unreadable snapshot, counts. */
  private static final int LASTING = 3;

  private final BackupStore store;
  private final BackupCatalog catalog;
  private final Retention kept;
  private final BooleanSupplier isSharded;
  private final BooleanSupplier knowsDuty;
  private final BinaryOperator<String> sidecar;
  private final Runnable reopen;
  private final InstantSource clock;
  private final Lock lock;
  private final UnsettledBackups unsettled = new UnsettledBackups();

  /** The catalog's term for which the checkpoint was loaded. */
  private long term = -1;

  /** The last checkpoint, as long as the repository has not been seen to have its backups. */
  private Optional<BackupCheckpoint> inherited = Optional.empty();

  /** When the checkpoint is loaded once more. Until then, the watch waits. */
  private Optional<Instant> reload = Optional.empty();

  /** A checkpoint follows each look, and each change of this outline of its content. */
  private List<Object> stored = List.of();

  private Optional<BackupLoss> loadedLoss = Optional.empty();
  private boolean isLossStored = true;
  private boolean wasSilent;
  private Instant due = Instant.MIN;
  private int doubts;
  private int absences;
  private String logged = "";

  /**
   * @param store its reads must take no lock
   * @param knowsDuty false while this pod's mongod is silent
   * @param sidecar posts a text to a path. The answer is empty if no sidecar knows the path
   * @param reopen has the repository read again, and created if the catalog is empty
   * @param lock guards the state of the watch, which several tasks use
   */
  LossWatch(
      BackupStore store,
      BackupCatalog catalog,
      Retention kept,
      BooleanSupplier isSharded,
      BooleanSupplier knowsDuty,
      BinaryOperator<String> sidecar,
      Runnable reopen,
      InstantSource clock,
      Lock lock) {
    this.store = store;
    this.catalog = catalog;
    this.kept = kept;
    this.isSharded = isSharded;
    this.knowsDuty = knowsDuty;
    this.sidecar = sidecar;
    this.reopen = reopen;
    this.clock = clock;
    this.lock = lock;
  }

  /** Watches while this process reports on the backups, until it is interrupted. */
  void run(TaskThreads threads) throws InterruptedException {
    while (true) {
      threads.sleep(PAUSE);
      step();
    }
  }

  void step() throws InterruptedException {
    lock.lock();
    try {
      watch();
    } finally {
      lock.unlock();
    }
  }

  private void watch() throws InterruptedException {
    if (!catalog.isOnDuty()) {
      term = -1;
      wasSilent = false;
      catalog.hasLoss(catalog.loss().filter(_ -> !isLossStored));
      return;
    }
    if (!knowsDuty.getAsBoolean()) {
      // Another pod may have taken over. A report from here would replace its newer one.
      term = -1;
      wasSilent = true;
      return;
    }
    if (wasSilent) {
      // The catalog lacks what another pod has done meanwhile.
      wasSilent = false;
      reopen.run();
    }
    attempt(this::takeOver);
    attempt(this::acknowledge);
    if (reload.filter(clock.instant()::isBefore).isPresent()) {
      return;
    }
    if (!clock.instant().isBefore(due)) {
      due = clock.instant().plus(EVERY);
      attempt(this::look);
      stored = List.of();
    }
    Backups all = catalog.withoutDiscardable(catalog.backups());
    List<Object> outline = List.of(all.copies(), all.windows().size(), catalog.loss());
    if (!outline.equals(stored) && reload.isEmpty()) {
      attempt(() -> {
        storeCheckpoint();
        stored = outline;
      });
    }
  }

  private void attempt(TaskThreads.Work work) throws InterruptedException {
    try {
      work.run();
    } catch (BackupFailure | MongoException e) {
      Interruption.check();
      if (!logged.equals(FailureReason.of(e))) {
        logged = FailureReason.of(e);
        LOG.info("The check for lost backups did not finish: {}", logged);
      }
    }
  }

  private void takeOver() {
    long present = catalog.term();
    if (term == present && reload.filter(clock.instant()::isAfter).isEmpty()) {
      return;
    }
    if (term != present) {
      // If the sidecar fails now, an earlier term's checkpoint names what was deleted since.
      inherited = Optional.empty();
    }
    Optional<BackupCheckpoint> last =
        BackupCheckpoint.parse(sidecar.apply(SidecarPaths.CHECKPOINT, ""));
    Optional<BackupLoss> found = last.flatMap(BackupCheckpoint::loss);
    // The loss that was loaded a moment ago may have been acknowledged since.
    if (term != present || !found.equals(loadedLoss)) {
      Optional<BackupLoss> unstored = catalog.loss().filter(_ -> !isLossStored);
      catalog.hasLoss(found.map(it -> unstored.map(it::plus).orElse(it)).or(() -> unstored));
    }
    loadedLoss = found;
    Optional<BackupCheckpoint> valid =
        last.filter(it -> it.repository().equals(store.address())).map(this::stillValid);
    unsettled.takeOver(valid, catalog.backups(), clock.instant());
    inherited = valid.filter(it -> missing(it, catalog.backups()).isPresent());
    reload = valid.filter(_ -> term != present).map(_ -> clock.instant().plus(OVERLAP));
    term = present;
    due = Instant.MIN;
  }

  /** An older version stores no checkpoints, and may have deleted what is older than the period. */
  private BackupCheckpoint stillValid(BackupCheckpoint last) {
    long limit = last.at().plus(MARGIN).getEpochSecond();
    return catalog.atTakeover().stream().anyMatch(it -> it.to() > limit)
        ? last.since(clock.instant().minus(kept.period()).getEpochSecond())
        : last;
  }

  private void acknowledge() {
    Optional<Instant> noticed = catalog.loss().map(BackupLoss::noticed);
    if (noticed.isPresent()
        && noticed.equals(BackupRequest.parse(sidecar.apply(SidecarPaths.ACKNOWLEDGED_LOSS, "")))) {
      LOG.info("The loss of backups was acknowledged");
      catalog.hasLoss(Optional.empty());
    }
  }

  private void look() throws InterruptedException {
    Backups before = catalog.backups();
    Set<String> names;
    try {
      names = store.ids();
    } catch (BackupFailure e) {
      catalog.wasMissed();
      doubts = 0;
      absences = store.isGone(e) ? absences + 1 : 0;
      if (absences >= LASTING && store.confirmAbsence()) {
        settle("the repository", before.ids(), Backups.NONE);
        // The result of a restore test that was not saved has no ID.
        catalog.remove(List.of(""));
        reopen.run();
      }
      throw e;
    }
    absences = 0;
    List<String> gone = before.ids().stream().filter(id -> !names.contains(id)).toList();
    if (!gone.isEmpty() || inherited.isPresent()) {
      due = clock.instant().plus(CONFIRMATION);
      if (term != catalog.term() || doubts++ == 0) {
        return;
      }
      settle("snapshots", gone, doubts > LASTING ? store.list() : store.listStrictly());
    }
    doubts = 0;
    if (catalog.loss().filter(it -> !it.isTraced()).isEmpty()) {
      catalog.wasSeen(clock.instant());
    }
  }

  /** Removes from the catalog what a listing lacks too, and reports the loss, if it is one. */
  private void settle(String what, List<String> gone, Backups listed) {
    Backups known = catalog.backups();
    Set<String> found = Set.copyOf(listed.ids());
    List<String> ids = gone.stream().filter(id -> !found.contains(id)).toList();
    Backups left = known.without(ids).union(listed);
    Stream.concat(inherited.stream(), Stream.of(expected(known.union(listed))))
        .flatMap(it -> missing(it, left).stream())
        .forEach(times -> add(new BackupLoss(clock.instant(), List.of(what), times, true)));
    inherited = Optional.empty();
    catalog.replace(ids, listed.segments());
  }

  /** The seconds that these backups lack; empty if they lack no base backup either. */
  private static Optional<List<Window>> missing(BackupCheckpoint expected, Backups present) {
    return Optional.of(Window.without(expected.windows(), present.windows()))
        .filter(it -> !it.isEmpty() || !seconds(present).containsAll(expected.baseBackups()));
  }

  private static List<Long> seconds(Backups backups) {
    return backups.copies().stream().map(it -> it.at().seconds()).toList();
  }

  private BackupCheckpoint expected(Backups all) {
    Instant now = clock.instant();
    List<String> expiring =
        all.dispensable(
            catalog.set(),
            now.plus(MARGIN),
            kept,
            ZoneId.systemDefault(),
            isSharded.getAsBoolean());
    Backups staying =
        unsettled.without(catalog.withoutDiscardable(all.without(expiring)), catalog::isOwn, now);
    return new BackupCheckpoint(
        now, store.address(), staying.windows(), seconds(staying), catalog.loss());
  }

  private void add(BackupLoss loss) {
    LOG.error("Backups were lost: {}", loss.text(catalog.state().withWindows(List.of())));
    catalog.lost(loss);
    isLossStored = false;
  }

  private void storeCheckpoint() {
    if (term != catalog.term() || !catalog.isOnDuty()) {
      throw new BackupFailure("another pod may have taken over the backups");
    }
    reload = Optional.empty();
    BackupCheckpoint next =
        inherited.map(it -> it.with(catalog.loss())).orElseGet(() -> expected(catalog.backups()));
    isLossStored |= !sidecar.apply(SidecarPaths.CHECKPOINT, next.json()).isEmpty();
  }

  /**
   * Prepares a deletion, whose listing will replace the catalog.
   *
   * @param before the catalog's content before the listing started
   * @throws BackupFailure if the listing would hide a loss, or the checkpoint can't be stored
   */
  void beforeDeletion(Backups before, Backups listed) {
    lock.lock();
    try {
      takeOver();
      Backups known = catalog.backups();
      if (inherited.isPresent()
          || missing(expected(known.union(listed)), listed.union(known.without(before.ids())))
              .isPresent()) {
        throw new BackupFailure("the repository lacks backups that it had before");
      }
      catalog.refresh(before, listed);
      storeCheckpoint();
    } finally {
      lock.unlock();
    }
  }

  /** Reports that data files are missing, before it is known which backups need them. */
  void lacksData() {
    lock.lock();
    try {
      if (catalog.loss().filter(it -> !it.isTraced()).isEmpty()) {
        add(new BackupLoss(clock.instant(), List.of(DATA), List.of(), false));
      }
    } finally {
      lock.unlock();
    }
  }

  /** Reports the times that were lost with the data files. No listed snapshot lacks data now. */
  void hasAllData() throws InterruptedException {
    lock.lock();
    try {
      if (catalog.loss().filter(it -> !it.isTraced()).isPresent()) {
        List<String> ids = catalog.backups().ids();
        settle(DATA, ids, store.listStrictly());
        catalog.hasLoss(
            catalog.loss().map(it -> new BackupLoss(it.noticed(), it.what(), it.times(), true)));
      }
    } finally {
      lock.unlock();
    }
  }
}
