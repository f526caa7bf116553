package io.setkeeper.keeper.history;

import io.setkeeper.core.join.Situation;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.quorum.NodeFailure;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.history.HistoryObservation;
import io.setkeeper.history.Mark;
import io.setkeeper.history.News;
import io.setkeeper.history.PassMarks;
import io.setkeeper.keeper.loop.ControlLoop;
import io.setkeeper.kubernetes.history.PodMarks;
import io.setkeeper.kubernetes.history.StatefulSetMarks;
import io.setkeeper.kubernetes.history.WatchedObjects;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A listener that compares each pass with the one before, and hands on what is new. It does no I/O.
 */
public final class HistoryObserver implements ControlLoop.Listener {
  private static final Logger log = LoggerFactory.getLogger(HistoryObserver.class);

  private final Supplier<WatchedObjects> watches;
  private final Supplier<Optional<BackupReport>> backups;
  private final Consumer<News> writer;
  private final InstantSource clock;
  private final InstantSource steady;
  private Optional<Reconciliation> pass = Optional.empty();

  /** The last pass in which the own mongod answered, or refused the connection. */
  private Optional<Reconciliation> answered = Optional.empty();

  private HistoryObservation sighting = HistoryObservation.NONE;
  private WatchedObjects objects = WatchedObjects.NONE;
  private Optional<ObjectNode> statefulSet = Optional.empty();
  private List<NodeFailure> failures = List.of();
  private BackupReport report = BackupReport.NONE;
  private Map<String, Instant> sidecarStarts = Map.of();
  private boolean hasFailed;

  /** Whether this pod's backup process has reported no trouble in the last pass. */
  private boolean wasBackingUp;

  private final Queue<Mark> added = new ConcurrentLinkedQueue<>();

  /**
   * @param backups the last report of this pod's backup process
   * @param writer does not block
   * @param clock the time of day
   * @param steady a monotonic clock
   */
  public HistoryObserver(
      Supplier<WatchedObjects> watches,
      Supplier<Optional<BackupReport>> backups,
      Consumer<News> writer,
      InstantSource clock,
      InstantSource steady) {
    this.watches = watches;
    this.backups = backups;
    this.writer = writer;
    this.clock = clock;
    this.steady = steady;
  }

  /** Hands a mark on with the next pass. Any thread may call it. */
  public void add(Mark mark) {
    added.add(mark);
  }

  @Override
  public void taken(Reconciliation step, Instant begun) {
    try {
      // The snapshot of a pass that has acted is older than the end of the pass.
      observe(step, step.outcome().isPresent() ? begun : steady.instant());
    } catch (RuntimeException bug) {
      if (!hasFailed) {
        log.error("Can't add a pass to the history", bug);
      }
      hasFailed = true;
    }
  }

  private void observe(Reconciliation step, Instant at) {
    Snapshot snapshot = step.snapshot();
    if (pass.isEmpty()
        && snapshot.pods().isEmpty()
        && !(snapshot.ownMongod() instanceof Mongod.InSet)) {
      return;
    }
    Instant now = clock.instant().minus(Duration.between(at, steady.instant()));
    UnaryOperator<Mark> steadied =
        mark -> mark.retimed(time -> at.plus(Duration.between(now, time)));
    List<Mark> common = objectMarks(snapshot, now);
    answered.ifPresent(before -> common.addAll(PassMarks.common(before, step, now)));
    List<Mark> own = new ArrayList<>(PassMarks.own(pass, step, now));
    Optional<BackupReport> reported = backups.get();
    BackupReport latest = reported.orElse(report);
    own.addAll(BackupMarks.between(report, latest));
    boolean isBackingUp = reported.filter(it -> it.trouble().isEmpty()).isPresent();
    if (isBackingUp && !wasBackingUp) {
      own.add(Mark.of(now, Mark.Kind.COPY, "", Mark.BACKUPS_RESUMED, "").named("resumed " + now));
    }
    wasBackingUp = isBackingUp;
    while (!added.isEmpty()) {
      own.add(added.remove());
    }
    HistoryObservation next =
        sighting.next(step, objects.roles().filter(_ -> !snapshot.pods().isEmpty()), sidecarStarts);
    if (!next.equals(sighting) || !common.isEmpty() || !own.isEmpty()) {
      common.replaceAll(steadied);
      own.replaceAll(steadied);
      writer.accept(News.of(at, next, snapshot, common, own));
    }
    pass = Optional.of(step);
    if (!(snapshot.ownMongod() instanceof Mongod.Unknown unknown) || unknown.refused()) {
      answered = pass;
    }
    sighting = next;
    report = latest;
  }

  private List<Mark> objectMarks(Snapshot snapshot, Instant now) {
    WatchedObjects before = objects;
    objects = watches.get();
    List<Mark> marks = new ArrayList<>();
    // A resize deletes the StatefulSet, and creates it again.
    if (objects.statefulSet().isPresent() && !objects.statefulSet().equals(statefulSet)) {
      ObjectNode present = objects.statefulSet().get();
      marks.addAll(
          statefulSet
              .map(old -> StatefulSetMarks.between(old, present, Situation.of(snapshot), now))
              .orElseGet(() -> StatefulSetMarks.atFirstSight(present)));
      statefulSet = objects.statefulSet();
    }
    if (!objects.equals(before)) {
      sidecarStarts = objects.sidecarStarts();
      marks.addAll(PodMarks.between(before, objects, now));
    }
    List<NodeFailure> failed = NodeFailure.of(snapshot, now);
    marks.addAll(PassMarks.nodes(failures, failed, now));
    failures = failed;
    return marks;
  }

  /**
   * The marks for base backups and restore tests, with the times of day that the backup process
   * gives. Pure.
   */
  private static final class BackupMarks {

    /** What a report has, and the one before had not. */
    static List<Mark> between(BackupReport before, BackupReport report) {
      List<Mark> marks = new ArrayList<>();
      if (!report.copied().equals(before.copied())) {
        report
            .copied()
            .ifPresent(at ->
                marks.add(
                    Mark.of(at, Mark.Kind.COPY, "", "Base backup completed", "")
                        .named(at.toString())));
      }
      if (!report.restoreTest().equals(before.restoreTest())) {
        report
            .restoreTest()
            .ifPresent(restoreTest ->
                marks.add(restoreTest(restoreTest).named(restoreTest.ended().toString())));
      }
      report
          .loss()
          .filter(it -> it.isTraced() && !before.loss().equals(report.loss()))
          .ifPresent(it ->
              marks.add(
                  Mark.of(it.noticed(), Mark.Kind.COPY, "", "Backups were lost", it.effect(report))
                      .warning(true)
                      .named("loss " + it.noticed())));
      if (!report.trouble().isEmpty() && !report.trouble().equals(before.trouble())) {
        marks.add(
            Mark.of(report.at(), Mark.Kind.COPY, "", Mark.BACKUP_DELAYED, report.trouble())
                .warning(true));
      }
      return marks;
    }

    private static Mark restoreTest(RestoreTestResult restoreTest) {
      return restoreTest.fault().isEmpty()
          ? Mark.of(
              restoreTest.ended(),
              Mark.Kind.PROOF,
              "",
              "Restore test passed",
              "a restore took %d s, and the data was identical"
                  .formatted(restoreTest.took().toSeconds()))
          : Mark.of(
                  restoreTest.ended(),
                  Mark.Kind.PROOF,
                  "",
                  "Restore test failed",
                  restoreTest.fault())
              .warning(true);
    }
  }
}
