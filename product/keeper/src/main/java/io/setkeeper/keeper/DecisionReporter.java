package io.setkeeper.keeper;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.reconcile.Horizons;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.keeper.log.LogContext;
import io.setkeeper.keeper.loop.ControlLoop;
import io.setkeeper.kubernetes.OwnPod;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A listener that reports each pass in which something changed. It writes two lines to the log, an
 * Event if something was done or refused, and the pod's role label and status annotations.
 */
final class DecisionReporter implements ControlLoop.Listener {
  private static final Logger log = LoggerFactory.getLogger(DecisionReporter.class);

  private final PodStatusPublisher publisher;
  private final EventRecorder recorder;
  private String lastReported = "";

  DecisionReporter(PodStatusPublisher publisher, EventRecorder recorder) {
    this.publisher = publisher;
    this.recorder = recorder;
  }

  @Override
  public void taken(Reconciliation step, Instant begun) {
    if (step.snapshot().ownMongod() instanceof Mongod.InSet in) {
      LogContext.seen(in.config().version());
    }
    Reason reason = step.decision().reason();
    // A decision that is repeated, with waits in between, is reported only once.
    String news = failed(step.outcome()) ? text(step) : reason.toString();
    if (!news.equals(lastReported)) {
      lastReported = news;
      report(step, text(step));
    }
    publisher.publish(
        OwnPod.Status.of(
            role(step.snapshot().ownMongod()),
            step.decision(),
            step.snapshot().selfPod().flatMap(Pod::condition),
            step.memory().stalls().failovers()));
  }

  private void report(Reconciliation step, String text) {
    boolean bad =
        step.decision() instanceof Decision.Refuse
            || Horizons.isRefusal(step.decision())
            || failed(step.outcome());
    if (bad) {
      log.warn("{}", text);
    } else {
      log.info("{}", text);
    }
    if (bad || (wasDone(step.outcome()) && matters(step.decision()))) {
      Reason reason = step.decision().reason();
      recorder.record(new EventRecorder.Note(bad, reason.rule(), event(step)));
    }
  }

  /**
   * The text of a pass: the decision and its outcome, then the reason, with the rule and the quorum
   * before and after.
   */
  static String text(Reconciliation step) {
    Reason reason = step.decision().reason();
    String outcome = step.outcome().map(o -> " -> " + words(o)).orElse("");
    return reason.what() + outcome + reason.toString().substring(reason.what().length());
  }

  private static String event(Reconciliation step) {
    Reason reason = step.decision().reason();
    String line = reason.what() + ": " + reason.why();
    return failed(step.outcome())
        ? line + " -> " + step.outcome().map(DecisionReporter::words).orElse("")
        : line;
  }

  private static boolean failed(Optional<Outcome> outcome) {
    return outcome
        .filter(o -> o instanceof Outcome.Refused || o instanceof Outcome.Unknown)
        .isPresent();
  }

  private static boolean wasDone(Optional<Outcome> outcome) {
    return outcome.filter(o -> o instanceof Outcome.Done).isPresent();
  }

  /**
   * Whether an action is worth an Event. Taking the Lease is not: it is renewed again and again.
   */
  private static boolean matters(Decision decision) {
    return decision instanceof Decision.Act act && !(act.action() instanceof Action.TakeLease);
  }

  private static String words(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Done done -> "done";
      case Outcome.Stale(String why) -> "retrying: " + why;
      case Outcome.Refused(String why, _) -> "refused: " + why;
      case Outcome.Unknown(String why) -> "unknown, the action may have succeeded: " + why;
    };
  }

  /**
   * The member's state as the value of the pod's role label. A Service selects the primary by it.
   */
  private static String role(Mongod own) {
    return switch (own) {
      case Mongod.InSet in -> in.state().name().toLowerCase(Locale.ROOT);
      case Mongod.Uninitiated uninitiated -> "uninitiated";
      case Mongod.Removed removed -> "removed";
      case Mongod.Unknown unknown -> "unknown";
    };
  }
}
