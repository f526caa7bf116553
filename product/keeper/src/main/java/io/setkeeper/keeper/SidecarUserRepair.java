package io.setkeeper.keeper;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.join.Situation;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.core.users.SidecarUserMemory;
import io.setkeeper.keeper.loop.ControlLoop;
import io.setkeeper.mongodb.PasswordCheck;
import io.setkeeper.mongodb.SidecarUserCommands;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that gives the sidecar its user back, by the rules of {@link SidecarUserMemory}. Every
 * sidecar reads the user, because its member may be the next primary. Only the primary's writes.
 */
final class SidecarUserRepair implements ControlLoop.Listener {
  private static final Logger log = LoggerFactory.getLogger(SidecarUserRepair.class);

  /** Nothing announces a change that a person makes in MongoDB. */
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  /** The time in which the declared users come back, or are reported as pending. */
  private static final Duration BEFORE_REPAIR = Duration.ofSeconds(2);

  private enum Duty {
    NONE,
    READ,
    REPAIR
  }

  private final Supplier<SidecarUserCommands> mongod;
  private final Runnable onDamage;
  private final Runnable onIntact;
  private final Consumer<EventRecorder.Note> events;
  private final InstantSource clock;
  private final PasswordCheck passwords = new PasswordCheck();
  private final Semaphore changes = new Semaphore(0);
  private volatile Duty duty = Duty.NONE;
  private volatile SidecarUserMemory memory = SidecarUserMemory.UNSEEN;
  private boolean wasIntact;
  private String reported = "";

  /**
   * @param onDamage called before a repair, because the declared users may be gone too
   * @param onIntact called when the user works again
   */
  SidecarUserRepair(
      Supplier<SidecarUserCommands> mongod,
      Runnable onDamage,
      Runnable onIntact,
      Consumer<EventRecorder.Note> events,
      InstantSource clock) {
    this.mongod = mongod;
    this.onDamage = onDamage;
    this.onIntact = onIntact;
    this.events = events;
    this.clock = clock;
  }

  @Override
  public void taken(Reconciliation step, Instant begun) {
    Duty now = duty(step.snapshot());
    if (now != duty) {
      duty = now;
      changes.release();
    }
  }

  private static Duty duty(Snapshot snapshot) {
    if (!(snapshot.ownMongod() instanceof Mongod.InSet own && own.state().readable())) {
      return Duty.NONE;
    }
    return own.writable()
            && snapshot.statefulSet() instanceof StatefulSetView.Known set
            && !set.paused()
            && Situation.of(snapshot).changesUsers()
        ? Duty.REPAIR
        : Duty.READ;
  }

  /** Whether the user had this password, and has got another one on purpose. */
  boolean isOutdated() {
    SidecarUserMemory now = memory;
    return now.isOutdated() && now.accepted().isPresent();
  }

  /**
   * Starts the thread, which runs until it is interrupted. It is no virtual thread: deriving a key
   * would hold up those of the probes.
   *
   * @param guard waits or throws while the sidecar must do nothing
   */
  Thread start(Runnable guard) {
    return Thread.ofPlatform().daemon().name("sidecar-user").start(() -> run(guard));
  }

  private void run(Runnable guard) {
    try {
      while (true) {
        var _ = changes.tryAcquire(INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        changes.drainPermits();
        guard.run();
        if (dueRepair().isPresent()) {
          onDamage.run();
          Thread.sleep(BEFORE_REPAIR);
          guard.run();
          dueRepair().filter(_ -> duty == Duty.REPAIR).ifPresent(this::repair);
        }
      }
    } catch (InterruptedException | CancellationException ended) {
      Thread.currentThread().interrupt();
    }
  }

  private Optional<SidecarUserMemory.Repair> dueRepair() {
    if (duty == Duty.NONE) {
      return Optional.empty();
    }
    Optional<SidecarUserMemory.Stored> read;
    try {
      read = mongod.get().read(passwords);
    } catch (IOException | RuntimeException e) {
      log.debug("Can't read the sidecar's user: {}", e.getClass().getName());
      return Optional.empty();
    }
    boolean wasOutdated = isOutdated();
    memory = memory.after(read, clock.instant());
    if (isOutdated() && !wasOutdated) {
      log.info(
          "The sidecar's user has another password now, which the next pod reads from its Secret");
    }
    boolean isIntact = read.filter(SidecarUserMemory.Stored::hasPassword).isPresent();
    if (isIntact && !wasIntact) {
      onIntact.run();
    }
    wasIntact = isIntact;
    return memory.repair(read);
  }

  private void repair(SidecarUserMemory.Repair repair) {
    String damage =
        switch (repair) {
          case CREATE -> "was missing";
          case SET_PASSWORD -> "was replaced by one with another password";
          case GRANT_ROOT -> "had lost its role";
        };
    Outcome outcome;
    try {
      outcome = mongod.get().repair(repair, memory.rotated());
    } catch (IllegalStateException clientWasClosed) {
      return;
    }
    switch (outcome) {
      case Outcome.Done _ -> {
        report("sidecar-user-restored", "Restored the sidecar's user, which " + damage);
        reported = "";
        changes.release();
      }
      case Outcome.Refused(String why, _) ->
          report(
              "login-refused",
              "Can't restore the sidecar's user, which %s: %s".formatted(damage, why));
      case Outcome.Stale _, Outcome.Unknown _ -> {}
    }
  }

  private void report(String reason, String text) {
    if (!text.equals(reported)) {
      reported = text;
      log.warn("{}", text);
      events.accept(new EventRecorder.Note(true, reason, text));
    }
  }
}
