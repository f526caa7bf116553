package io.setkeeper.keeper;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.sharding.ClusterDecision;
import io.setkeeper.core.sharding.ClusterSnapshot;
import io.setkeeper.history.Mark;
import io.setkeeper.keeper.sharding.ClusterPass;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A listener that reports what the coordinator does: in the log, in the shards' report, and as
 * Events and marks of the config servers.
 */
final class ClusterReporter implements ClusterPass.Listener {
  private static final Logger log = LoggerFactory.getLogger(ClusterReporter.class);

  private final Consumer<EventRecorder.Note> events;
  private final Consumer<Mark> history;
  private final Function<ClusterSnapshot, Outcome> publish;
  private final InstantSource clock;
  private String lastReported = "";
  private String lastRefusal = "";

  ClusterReporter(
      Consumer<EventRecorder.Note> events,
      Consumer<Mark> history,
      Function<ClusterSnapshot, Outcome> publish,
      InstantSource clock) {
    this.events = events;
    this.history = history;
    this.publish = publish;
    this.clock = clock;
  }

  @Override
  public void taken(ClusterPass pass) {
    Reason reason = pass.decision().reason();
    if (!reason.toString().equals(lastReported)) {
      lastReported = reason.toString();
      // A right that only the sidecar lacks can't be seen from outside.
      if (pass.decision() instanceof ClusterDecision.Refuse
          || pass.snapshot().layout().unknown().isPresent()) {
        log.warn("cluster: {}", reason);
        record(Mark.Kind.REFUSAL, reason);
      } else {
        log.info("cluster: {}", reason);
      }
    }
    if (pass.snapshot().known().isPresent()
        && publish.apply(pass.snapshot()) instanceof Outcome.Refused(String why, _)
        && !why.equals(lastRefusal)) {
      lastRefusal = why;
      log.warn("Can't report the state of the shards: {}", why);
    }
  }

  /** The next decision reports a failure. */
  @Override
  public void ended(ClusterDecision.Act act, Outcome outcome) {
    if (outcome instanceof Outcome.Done) {
      log.info("cluster: {} -> done", act.reason().what());
      record(Mark.Kind.ACTION, act.reason());
    }
  }

  /** Reports the command that shuts down a stuck router. Any thread may call it. */
  void routerRestarted(Reason reason, Outcome outcome) {
    switch (outcome) {
      // A router that is shutting down may still answer with an error.
      case Outcome.Done _, Outcome.Stale _ -> {
        log.info("cluster: {}", reason);
        record(Mark.Kind.ACTION, reason);
      }
      case Outcome.Refused(String why, _) -> routerNotRestarted(reason, why);
      case Outcome.Unknown(String why) -> routerNotRestarted(reason, why);
    }
  }

  private void routerNotRestarted(Reason reason, String failure) {
    Reason refusal =
        Reason.of(
            reason.rule(),
            "can't " + reason.what(),
            "%s. Delete its pod, because the shutdown command has failed: %s"
                .formatted(reason.why(), failure));
    log.warn("cluster: {}", refusal);
    record(Mark.Kind.REFUSAL, refusal);
  }

  private void record(Mark.Kind kind, Reason reason) {
    boolean warning = kind == Mark.Kind.REFUSAL;
    String what = reason.what();
    events.accept(new EventRecorder.Note(warning, reason.rule(), what + ": " + reason.why()));
    history.accept(
        Mark.of(
                clock.instant(),
                kind,
                "",
                Character.toUpperCase(what.charAt(0)) + what.substring(1),
                reason.why())
            .warning(warning));
  }
}
