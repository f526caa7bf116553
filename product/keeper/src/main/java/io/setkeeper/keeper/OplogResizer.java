package io.setkeeper.keeper;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.core.vitals.DiskUse;
import io.setkeeper.core.vitals.OplogSpec;
import io.setkeeper.core.vitals.OplogWindow;
import io.setkeeper.keeper.loop.ControlLoop;
import io.setkeeper.kubernetes.AnnotationReader;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.model.OplogAnnotations;
import io.setkeeper.mongodb.OplogCommands;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The thread that keeps the declared {@link OplogSpec} on this pod's mongod. The control loop never
 * waits for it, and it sends nothing unless settings are declared.
 */
final class OplogResizer implements ControlLoop.Listener {
  private static final Logger log = LoggerFactory.getLogger(OplogResizer.class);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);

  /** No pass shows a change that a user has made on the member. */
  private static final Duration RECHECK_INTERVAL = Duration.ofMinutes(1);

  private final Supplier<Optional<ObjectNode>> statefulSet;
  private final Supplier<OplogCommands> mongod;
  private final Consumer<EventRecorder.Note> events;
  private final Semaphore changes = new Semaphore(0);

  /** Empty while the set is paused or unknown, and while the member is down or syncing. */
  private volatile OplogSpec wanted = OplogSpec.NONE;

  private String reported = "";

  OplogResizer(
      Supplier<Optional<ObjectNode>> statefulSet,
      Supplier<OplogCommands> mongod,
      Consumer<EventRecorder.Note> events) {
    this.statefulSet = statefulSet;
    this.mongod = mongod;
    this.events = events;
  }

  @Override
  public void taken(Reconciliation step, Instant begun) {
    boolean mayAct =
        step.snapshot().statefulSet() instanceof StatefulSetView.Known set
            && !set.paused()
            && step.snapshot().ownMongod() instanceof Mongod.InSet own
            && own.state().readable();
    OplogSpec now = mayAct ? declared() : OplogSpec.NONE;
    if (!now.equals(wanted)) {
      wanted = now;
      changes.release();
    }
  }

  /** The cached StatefulSet may be newer than the snapshot, and paused by now. */
  private OplogSpec declared() {
    Optional<ObjectNode> cached = statefulSet.get();
    if (cached.isEmpty()
        || AnnotationReader.read(Fields.strings(cached.get(), "metadata", "annotations"))
            .paused()) {
      return OplogSpec.NONE;
    }
    return OplogAnnotations.of(cached.get()).spec();
  }

  /** Starts the thread, which runs until it is interrupted. */
  Thread start() {
    return Thread.ofVirtual().name("oplog").start(this::run);
  }

  private void run() {
    try {
      while (true) {
        Duration pause = reconcile() ? RECHECK_INTERVAL : RETRY_INTERVAL;
        var _ = changes.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS);
        changes.drainPermits();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Applies what is missing. Returns false if that should be tried again soon. */
  boolean reconcile() {
    OplogSpec spec = wanted;
    try {
      return spec.isEmpty() || apply(spec, mongod.get());
    } catch (RuntimeException e) {
      log.error("Unexpected error while resizing the oplog", e);
      return true;
    }
  }

  private boolean apply(OplogSpec spec, OplogCommands commands) {
    Optional<OplogWindow> oplog = commands.vitals().oplog();
    if (oplog.filter(it -> spec.missingIn(it).isEmpty()).isPresent()) {
      reported = "";
      return true;
    }
    Optional<DiskUse> disk = oplog.flatMap(_ -> commands.vitals().disk());
    if (disk.isEmpty()) {
      return false;
    }
    OplogSpec change = spec.changeFor(oplog.orElseThrow(), disk.get());
    if (change.isEmpty()) {
      warn(
          "The disk has no room for an oplog with %s. Expand the volumes, or lower %s"
              .formatted(spec.text(), Annotations.OPLOG_SIZE));
      return true;
    }
    switch (commands.resize(change)) {
      case Outcome.Done _ -> log.info("Gave the oplog {}", change.text());
      case Outcome.Refused(String why, _) ->
          warn("Can't give the oplog %s: %s".formatted(change.text(), why));
      case Outcome.Stale _, Outcome.Unknown _ -> {}
    }
    return false;
  }

  private void warn(String text) {
    if (!text.equals(reported)) {
      reported = text;
      log.warn("{}", text);
      events.accept(new EventRecorder.Note(true, "oplog-not-resized", text));
    }
  }
}
