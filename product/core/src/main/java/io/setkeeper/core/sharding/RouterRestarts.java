package io.setkeeper.core.sharding;

import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The rule that restarts stuck routers, with what it remembers between two polls.
 *
 * <p>mongos has no timeout for an operation that it has sent. If the member dies without closing
 * the connection, the operation waits until TCP gives up; if it hangs, forever. {@code
 * dropConnections} does not free it, and {@code killOp} gives its client an error that is not
 * retried. A shutdown closes the client's connection, and the driver retries.
 *
 * <p>Safety. A router stores nothing, so a restart loses no acknowledged write. It interrupts the
 * router's other operations, cursors and transactions, so it must be useful and rare:
 *
 * <ul>
 *   <li>The evidence is the router's own: it {@linkplain RouterPools#stuckOn waits for a member}
 *       that it considers unavailable, and it knows a primary for the retry. A slow operation on a
 *       working member, a set without a primary and a router that does not answer are no evidence.
 *   <li>The evidence must last, because a member that exits or changes its state answers or closes
 *       its connections by itself. One whose pod terminates first lets operations run for 15 s.
 *   <li>At most half of the routers restart at a time, or a single one. The next ones follow when
 *       those answer again, or after a time limit, because their own clients are waiting too.
 *   <li>A new mongos sends nothing to a member that it considers unavailable, and connection
 *       attempts do not count as in use. So a restart repeats only if the member returns and fails
 *       again. The restarts of a router are limited for that case, because the kubelet would delay
 *       each start twice as long as the last.
 *   <li>Nothing restarts unless the API server has just shown that the cluster is not paused, and
 *       that its stall timeout is not off.
 * </ul>
 *
 * <p>A new coordinator remembers nothing. It waits for its own evidence, and counts from zero.
 *
 * @param waits since when each router has been stuck on a member, and when it last showed that
 * @param restarts the recent restarts, by the UID of the router's pod
 */
public record RouterRestarts(Map<Wait, Period> waits, Map<String, Series> restarts) {
  /** The state before the first poll. */
  public static final RouterRestarts START = new RouterRestarts(Map.of(), Map.of());

  private static final Duration STUCK = Duration.ofSeconds(4);
  private static final Duration STUCK_ON_TERMINATING = Duration.ofSeconds(45);

  /** The longest gap between two answers that still count as continuous evidence. */
  private static final Duration GAP = Duration.ofSeconds(5);

  /** How long a restarted router holds up the next ones. */
  private static final Duration STARTUP = Duration.ofSeconds(10);

  /** The kubelet starts a container at once, then after 10 s, then after 20 s. */
  private static final int MOST_RESTARTS = 3;

  /** The kubelet resets its back-off when a container has run for ten minutes. */
  private static final Duration RESET = Duration.ofMinutes(11);

  /** A router, by the UID of its pod, and the member that it waits for. */
  public record Wait(String router, HostPort member) {}

  /** The times of the first and the last answer with the same evidence. */
  public record Period(Instant first, Instant last) {}

  /**
   * The restarts of one router since the kubelet's back-off was last reset.
   *
   * @param isBack whether it has answered since the last one, without being stuck
   */
  public record Series(int count, Instant last, boolean isBack) {}

  /** A router to shut down. */
  public record Restart(Pod router, Reason reason) {}

  /** The routers to shut down now, and the state for the next poll. */
  public record Step(List<Restart> due, RouterRestarts next) {}

  public RouterRestarts {
    waits = Map.copyOf(waits);
    restarts = Map.copyOf(restarts);
  }

  /** The routers to poll. A terminating one exits by itself. */
  public static List<Pod> routers(ClusterLayout layout) {
    return layout.parts(ClusterRole.ROUTER).stream()
        .flatMap(part -> part.pods().stream())
        .filter(pod -> !pod.terminating())
        .toList();
  }

  /** Whether the next poll can lead to a restart, because a router seems stuck. */
  public boolean mayRestart(ClusterLayout layout) {
    return !waits.isEmpty() && isEnabled(layout);
  }

  /**
   * Decides after a poll.
   *
   * @param layout read just before the poll, if it {@linkplain #mayRestart can lead to a restart}
   * @param answers by the UID of the router's pod
   * @param now on a monotonic clock
   */
  public Step decide(ClusterLayout layout, Map<String, RouterPools> answers, Instant now) {
    Map<Wait, Period> nextWaits = waitsAfter(answers, now);
    Map<String, Series> nextRestarts = restartsAfter(answers, now);
    List<String> starting =
        nextRestarts.entrySet().stream()
            .filter(it -> !it.getValue().isBack())
            .filter(it -> now.isBefore(it.getValue().last().plus(STARTUP)))
            .map(Map.Entry::getKey)
            .toList();
    List<Pod> others =
        routers(layout).stream()
            .filter(it -> answers.containsKey(it.uid()) && !starting.contains(it.uid()))
            .toList();
    int allowed =
        isEnabled(layout)
            ? Math.max(1, (others.size() + starting.size()) / 2) - starting.size()
            : 0;
    List<Restart> due = new ArrayList<>();
    for (Pod router : others) {
      int count = Optional.ofNullable(nextRestarts.get(router.uid())).map(Series::count).orElse(0);
      Optional<Reason> reason = reason(router, nextWaits, layout);
      if (reason.isPresent() && count < MOST_RESTARTS && due.size() < allowed) {
        due.add(new Restart(router, reason.get()));
        nextRestarts.put(router.uid(), new Series(count + 1, now, false));
        nextWaits.keySet().removeIf(it -> it.router().equals(router.uid()));
      }
    }
    return new Step(List.copyOf(due), new RouterRestarts(nextWaits, nextRestarts));
  }

  private static boolean isEnabled(ClusterLayout layout) {
    return layout.parts().stream()
        .filter(part -> part.role() != ClusterRole.SHARD)
        .map(ClusterPart::statefulSet)
        .allMatch(it -> !it.paused() && it.annotations().stallTimeout().acts());
  }

  private Map<Wait, Period> waitsAfter(Map<String, RouterPools> answers, Instant now) {
    Map<Wait, Period> next = new HashMap<>(waits);
    next.values().removeIf(it -> now.isAfter(it.last().plus(GAP)));
    answers.forEach((router, pools) -> {
      List<HostPort> members = pools.stuckOn();
      next.keySet().removeIf(it -> it.router().equals(router) && !members.contains(it.member()));
      for (HostPort member : members) {
        next.merge(
            new Wait(router, member),
            new Period(now, now),
            (before, _) -> new Period(before.first(), now));
      }
    });
    return next;
  }

  private Map<String, Series> restartsAfter(Map<String, RouterPools> answers, Instant now) {
    Map<String, Series> next = new HashMap<>(restarts);
    next.values().removeIf(it -> now.isAfter(it.last().plus(RESET)));
    answers.forEach((router, pools) -> {
      if (pools.stuckOn().isEmpty()) {
        next.computeIfPresent(router, (_, it) -> new Series(it.count(), it.last(), true));
      }
    });
    return next;
  }

  private static Optional<Reason> reason(
      Pod router, Map<Wait, Period> waits, ClusterLayout layout) {
    return waits.entrySet().stream()
        .filter(it -> it.getKey().router().equals(router.uid()))
        .filter(it -> hasLasted(it.getValue(), layout.isShuttingDown(it.getKey().member())))
        .map(it -> layout.nameOf(it.getKey().member()))
        .min(String::compareTo)
        .map(member ->
            Reason.of(
                "restart-router",
                "restart the router " + router.name(),
                "its operations hang on %s, which is unavailable, although that replica set has a primary"
                    .formatted(member)));
  }

  private static boolean hasLasted(Period period, boolean isShuttingDown) {
    return !period
        .last()
        .isBefore(period.first().plus(isShuttingDown ? STUCK_ON_TERMINATING : STUCK));
  }
}
