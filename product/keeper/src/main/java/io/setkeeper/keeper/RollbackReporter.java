package io.setkeeper.keeper;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.vitals.RolledBackWrites;
import io.setkeeper.core.vitals.VolumeRollbacks;
import io.setkeeper.history.Mark;
import io.setkeeper.keeper.loop.ControlLoop;
import io.setkeeper.kubernetes.history.RollbackAnnotation;
import io.setkeeper.mongodb.vitals.RollbackProbe;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that finds the rollbacks of this pod's mongod, and reports each of them once. The
 * control loop never waits for it, and it sends nothing while the member's {@link Position} stays
 * the same.
 *
 * <p>A rollback can begin and finish between two passes. But the member then applies an entry of a
 * later term, and mongod has logged the summary before that. So the position always changes after
 * the summary can be read.
 */
final class RollbackReporter implements ControlLoop.Listener {
  private static final Logger log = LoggerFactory.getLogger(RollbackReporter.class);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(15);

  /**
   * Where rollbacks are reported.
   *
   * @param published those in the pod's annotation
   * @param publish writes or removes that annotation; it may block
   * @param latest is given the time of the latest rollback
   */
  record Outputs(
      Supplier<VolumeRollbacks> published,
      Function<VolumeRollbacks, Outcome> publish,
      Consumer<EventRecorder.Note> events,
      Consumer<Mark> history,
      Consumer<Instant> latest) {}

  /**
   * What a pass shows of a member that has data.
   *
   * @param appliedTerm the term of its last oplog entry
   */
  record Position(MemberState state, long term, long appliedTerm) {
    static Optional<Position> of(Snapshot snapshot) {
      return snapshot.selfPod().isPresent()
              && snapshot.ownMongod() instanceof Mongod.InSet in
              && (in.state().readable() || in.state() == MemberState.RECOVERING)
          ? Optional.of(new Position(in.state(), in.term(), in.applied().term()))
          : Optional.empty();
    }
  }

  private final String pod;
  private final Supplier<RollbackProbe> mongod;
  private final Outputs outputs;
  private final Semaphore changes = new Semaphore(0);
  private volatile Optional<Position> position = Optional.empty();

  /** The rollback ID up to which every rollback is saved. */
  private long savedId = RollbackProbe.FIRST_ID;

  private List<RolledBackWrites> unsaved = List.of();
  private String loggedFailure = "";

  RollbackReporter(String pod, Supplier<RollbackProbe> mongod, Outputs outputs) {
    this.pod = pod;
    this.mongod = mongod;
    this.outputs = outputs;
  }

  @Override
  public void taken(Reconciliation step, Instant begun) {
    Optional<Position> now = Position.of(step.snapshot());
    if (!now.equals(position)) {
      position = now;
      changes.release();
    }
  }

  /** Starts the thread, which runs until it is interrupted. */
  Thread start() {
    return Thread.ofVirtual().name("rollbacks").start(this::run);
  }

  private void run() {
    try {
      while (true) {
        changes.acquire();
        changes.drainPermits();
        while (!position.map(this::check).orElse(true)) {
          var _ = changes.tryAcquire(RETRY_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Reports and saves what is new. Returns false if that must be tried again. */
  boolean check(Position at) {
    try {
      RollbackProbe probe = mongod.get();
      OptionalLong reported = probe.id();
      if (reported.isEmpty()) {
        return true;
      }
      long id = reported.getAsLong();
      VolumeRollbacks saved = probe.saved();
      VolumeRollbacks known = saved.with(unsaved);
      VolumeRollbacks all = id == savedId ? known : known.with(probe.logged());
      boolean isPublished = report(all, known);
      if (!all.equals(saved)) {
        unsaved = all.all();
        probe.save(all);
      }
      unsaved = List.of();
      // mongod raises the ID before it logs the summary.
      if (at.appliedTerm() >= at.term()) {
        savedId = id;
      }
      return isPublished;
    } catch (RuntimeException e) {
      if (!e.toString().equals(loggedFailure)) {
        loggedFailure = e.toString();
        log.info("Can't check mongod for rollbacks: {}", e.getMessage());
      }
      return RollbackProbe.isForbidden(e);
    }
  }

  private boolean report(VolumeRollbacks all, VolumeRollbacks known) {
    VolumeRollbacks published = outputs.published().get();
    all.all().stream()
        .filter(it -> !known.all().contains(it) && !published.all().contains(it))
        .forEach(it -> announce(it, all.directory()));
    all.all().reversed().stream().limit(1).map(RolledBackWrites::at).forEach(outputs.latest());
    return RollbackAnnotation.text(all).equals(RollbackAnnotation.text(published))
        || outputs.publish().apply(all) instanceof Outcome.Done;
  }

  private void announce(RolledBackWrites writes, String directory) {
    String files =
        writes.hasFiles() ? "the documents are in " + directory : "mongod saved no documents";
    String text =
        "Writes that no majority had were lost: %s; %s%s"
            .formatted(
                writes.sentence(pod),
                files,
                writes.hasFiles() ? ". setkeeper status shows how to fetch them" : "");
    log.warn("{}", text);
    outputs.events().accept(new EventRecorder.Note(true, "writes-rolled-back", text));
    outputs
        .history()
        .accept(
            Mark.of(writes.at(), Mark.Kind.ACTION, pod, "Rolled back " + writes.words(), files)
                .warning(true)
                .named(pod + " rollback " + writes.at()));
  }
}
