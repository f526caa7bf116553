package io.setkeeper.keeper;

import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.stall.MemberCondition;
import io.setkeeper.core.state.Pod;
import io.setkeeper.history.Mark;
import io.setkeeper.keeper.loop.ControlLoop;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A listener that reports the start and the end of this member's {@link MemberCondition}: in the
 * log, as an Event, and in the history.
 */
final class ConditionReporter implements ControlLoop.Listener {
  private static final Logger log = LoggerFactory.getLogger(ConditionReporter.class);

  private final Consumer<EventRecorder.Note> events;
  private final Consumer<Mark> history;
  private final InstantSource clock;
  private Optional<MemberCondition> reported = Optional.empty();

  ConditionReporter(
      Consumer<EventRecorder.Note> events, Consumer<Mark> history, InstantSource clock) {
    this.events = events;
    this.history = history;
    this.clock = clock;
  }

  @Override
  public void taken(Reconciliation step, Instant begun) {
    Optional<MemberCondition> now = step.snapshot().selfPod().flatMap(Pod::condition);
    if (!now.equals(reported)) {
      String pod = step.snapshot().self();
      now.ifPresentOrElse(it -> began(pod, it), () -> ended(pod, reported.orElseThrow()));
      reported = now;
    }
  }

  private void began(String pod, MemberCondition condition) {
    MemberCondition.Kind kind = condition.kind();
    String text = "%s. %s".formatted(kind.cause(), kind.remedy());
    log.warn("pod/{}: {}", pod, text);
    events.accept(new EventRecorder.Note(true, kind.label(), "pod/%s: %s".formatted(pod, text)));
    history.accept(
        Mark.of(condition.since(), Mark.Kind.NODE, pod, kind.title(), kind.remedy())
            .warning(true)
            .named(pod + condition.text()));
  }

  private void ended(String pod, MemberCondition condition) {
    String what = "Resolved: " + condition.kind().title();
    log.info("{}", what);
    history.accept(
        Mark.of(clock.instant(), Mark.Kind.NODE, pod, what, "it began at " + condition.since())
            .named(pod + condition.text() + " ended"));
  }
}
