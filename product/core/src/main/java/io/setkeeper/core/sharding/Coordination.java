package io.setkeeper.core.sharding;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.ExponentialBackoff;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * What a coordinator remembers between its passes, and when it sends a command. A coordinator that
 * forgets it only repeats a command sooner.
 *
 * @param running the command that has not been answered yet
 * @param retries the last failure for each StatefulSet
 */
public record Coordination(Optional<ClusterDecision.Act> running, Map<String, Retry> retries) {
  /** A coordinator that has just begun. */
  public static final Coordination START = new Coordination(Optional.empty(), Map.of());

  /** How long after the reading of the orders began a command may be sent. */
  private static final Duration ORDERS_LAST = Duration.ofSeconds(10);

  /** The same for the whole snapshot, whose reading may wait for several silent servers. */
  private static final Duration SNAPSHOT_LASTS = Duration.ofMinutes(2);

  private static final ExponentialBackoff RETRY =
      new ExponentialBackoff(Duration.ofSeconds(2), Duration.ofSeconds(64));
  private static final ExponentialBackoff MOVE_RETRY =
      new ExponentialBackoff(RETRY.first(), Duration.ofSeconds(1024));

  /** A failure, and the time from which the command may be sent again. */
  public record Retry(CommandFailure failure, Instant from) {}

  public Coordination {
    retries = Map.copyOf(retries);
  }

  /**
   * The command to send now. The servers may take long to answer, and a process may be suspended.
   * So a command must also follow from orders that were read just now.
   *
   * @param begun when the reading of the snapshot began
   * @param orders reads the StatefulSets from the API server again
   */
  public Optional<ClusterDecision.Act> due(
      ClusterSnapshot snapshot,
      Instant begun,
      Supplier<ClusterLayout> orders,
      Supplier<Instant> steady) {
    Instant now = steady.get();
    Map<String, CommandFailure> resting = failures(now);
    if (running.isPresent()
        || !(ClusterReconciler.decide(snapshot.with(snapshot.layout().with(resting)))
            instanceof ClusterDecision.Act act)) {
      return Optional.empty();
    }
    ClusterLayout latest = orders.get();
    boolean stands =
        version(latest, act).equals(version(snapshot.layout(), act))
            && act.equals(ClusterReconciler.decide(snapshot.with(latest.with(resting))));
    Instant then = steady.get();
    return stands
            && then.isBefore(now.plus(ORDERS_LAST))
            && then.isBefore(begun.plus(SNAPSHOT_LASTS))
        ? Optional.of(act)
        : Optional.empty();
  }

  /**
   * A request that has come and gone meanwhile shows only here. Another coordinator may have
   * followed it.
   */
  private static Optional<String> version(ClusterLayout layout, ClusterDecision.Act act) {
    return layout.part(act.statefulSet()).map(ClusterPart::version);
  }

  /** The memory after a command was sent. */
  public Coordination sent(ClusterDecision.Act act) {
    return new Coordination(Optional.of(act), retries);
  }

  /**
   * The memory after the running command has ended. The pause after a failure doubles up to a
   * minute. For a move, which may have copied much, it doubles up to 17 minutes.
   */
  public Coordination ended(Outcome outcome, Instant now) {
    ClusterDecision.Act act = running.orElseThrow();
    String what = act.reason().what();
    Map<String, Retry> next = new HashMap<>(retries);
    int times =
        1
            + Optional.ofNullable(next.remove(act.statefulSet()))
                .map(Retry::failure)
                .filter(it -> it.what().equals(what))
                .map(CommandFailure::times)
                .orElse(0);
    Instant from = now.plus((act.action().movesData() ? MOVE_RETRY : RETRY).afterFailures(times));
    Optional<CommandFailure> failure =
        switch (outcome) {
          case Outcome.Done _ -> Optional.empty();
          case Outcome.Stale(String why) ->
              Optional.of(new CommandFailure(what, why, Math.min(times, 2))); // it needs no person
          case Outcome.Refused(String why, _) -> Optional.of(new CommandFailure(what, why, times));
          case Outcome.Unknown(String why) -> Optional.of(new CommandFailure(what, why, times));
        };
    failure.ifPresent(it -> next.put(act.statefulSet(), new Retry(it, from)));
    return new Coordination(Optional.empty(), next);
  }

  /** The last failure for each StatefulSet, also while its command is tried again. */
  public Map<String, CommandFailure> failures() {
    return failures(Instant.MIN);
  }

  private Map<String, CommandFailure> failures(Instant restingAt) {
    return retries.entrySet().stream()
        .filter(it -> restingAt.isBefore(it.getValue().from()))
        .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().failure()));
  }
}
