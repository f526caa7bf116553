package io.setkeeper.keeper.sharding;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.sharding.ClusterAction;
import io.setkeeper.core.sharding.ClusterDecision;
import io.setkeeper.core.sharding.ClusterLayout;
import io.setkeeper.core.sharding.ClusterReconciler;
import io.setkeeper.core.sharding.ClusterSnapshot;
import io.setkeeper.core.sharding.Coordination;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The passes of one coordinator: observe, decide, act. A command runs on a thread of its own, and
 * the passes continue meanwhile.
 */
final class ClusterPasses implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ClusterPasses.class);

  /** The time in which an interrupted command may clean up, before its connections close. */
  private static final Duration LAST_ANSWER = Duration.ofSeconds(2);

  private final ClusterServers servers;
  private final List<ClusterPass.Listener> listeners;
  private final BooleanSupplier onDuty;
  private final Runnable onAnswer;
  private final InstantSource steady;
  private Coordination memory = Coordination.START;
  private Optional<Thread> command = Optional.empty();
  private volatile Optional<Outcome> answer = Optional.empty();

  ClusterPasses(
      ClusterServers servers,
      List<ClusterPass.Listener> listeners,
      BooleanSupplier onDuty,
      Runnable onAnswer,
      InstantSource steady) {
    this.servers = servers;
    this.listeners = listeners;
    this.onDuty = onDuty;
    this.onAnswer = onAnswer;
    this.steady = steady;
  }

  /** The answer is taken first, so the next command follows from a snapshot after the last one. */
  ClusterDecision take() {
    answer.ifPresent(this::ended);
    Instant begun = steady.instant();
    ClusterLayout layout = servers.layout().with(memory.failures());
    listeners.forEach(it -> it.begun(layout, servers, onDuty));
    ClusterSnapshot snapshot = servers.snapshot(layout);
    memory
        .due(snapshot, begun, servers::layout, steady::instant)
        .filter(_ -> onDuty.getAsBoolean())
        .ifPresent(this::send);
    ClusterDecision decision =
        memory
            .running()
            .filter(act -> !memory.failures().containsKey(act.statefulSet()))
            .map(ClusterDecision.class::cast)
            .orElseGet(() -> ClusterReconciler.decide(snapshot));
    if (onDuty.getAsBoolean()) {
      listeners.forEach(it -> it.taken(new ClusterPass(snapshot, decision, servers)));
    }
    return decision;
  }

  private void send(ClusterDecision.Act act) {
    memory = memory.sent(act);
    command =
        Optional.of(
            Thread.ofVirtual()
                .name("cluster-command")
                .start(() -> {
                  answer = Optional.of(perform(act.action()));
                  onAnswer.run();
                }));
  }

  private Outcome perform(ClusterAction action) {
    try {
      return servers.perform(action);
    } catch (RuntimeException | Error e) {
      // Without an outcome, the command would count as running for ever.
      log.error("Can't send {}", action, e);
      return new Outcome.Unknown(e.toString());
    }
  }

  private void ended(Outcome outcome) {
    ClusterDecision.Act act = memory.running().orElseThrow();
    answer = Optional.empty();
    memory = memory.ended(outcome, steady.instant());
    listeners.forEach(it -> it.ended(act, outcome));
  }

  /** MongoDB continues a move whose connection ends. */
  @Override
  public void close() {
    listeners.forEach(ClusterPass.Listener::resigned);
    if (command.isPresent()) {
      command.get().interrupt();
      try {
        var _ = command.get().join(LAST_ANSWER);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
