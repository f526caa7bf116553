package io.setkeeper.e2e.history;

import io.setkeeper.e2e.history.FaultKind.Reach;
import io.setkeeper.e2e.history.Operation.Restarts;
import io.setkeeper.e2e.history.Schedule.Call;
import io.setkeeper.e2e.history.Schedule.Incident;
import io.setkeeper.e2e.history.Schedule.Round;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The manual's promises about the availability of writes. A set survives one member or node that is
 * down, unless it has warned that it won't.
 */
public final class Promises {
  /** The longest time without an acknowledged write. */
  public static final Duration LONGEST_STALL = Duration.ofSeconds(15);

  /** After this time, a command must know that a member is down. */
  static final Duration TIME_TO_NOTICE = Duration.ofSeconds(12);

  /** Beyond this many in an hour, a stalled primary stays for two minutes. */
  private static final int DISK_FAILOVERS = 2;

  /**
   * What has happened in a round, and before it.
   *
   * @param victims the members that its faults took down
   * @param singlePoints the groups of members whose loss stops writes, as {@code status} warned
   * @param isAnnounced whether one of its commands said that writes would wait
   * @param diskFailovers the failovers because of a disk in the hour before
   */
  public record Circumstances(
      Set<String> victims,
      List<Set<String>> singlePoints,
      boolean isAnnounced,
      int diskFailovers) {}

  private Promises() {}

  /** Returns why writes may stop in a round, or empty if they must not. */
  public static Optional<String> excuse(Round round, Circumstances seen) {
    List<Call> restarting =
        round.calls().stream().filter(it -> it.operation().restarts() != Restarts.NONE).toList();
    if (has(restarting, Restarts.ALL_AT_ONCE)) {
      return Optional.of("an in-place restore stops all members");
    }
    if (seen.isAnnounced()) {
      return Optional.of("a command has said so");
    }
    if (restarting.size() > 1 && has(restarting, Restarts.BY_KUBERNETES)) {
      return Optional.of("Kubernetes takes a member down during another operation");
    }
    if (!restarting.isEmpty() && seen.singlePoints().stream().anyMatch(it -> it.size() == 1)) {
      return Optional.of("status has warned that the set needs a member that restarts");
    }
    Optional<Incident> outage =
        round.incidents().stream().filter(it -> it.kind().reach() != Reach.NO_MEMBER).findFirst();
    if (outage.isEmpty()) {
      return Optional.empty();
    }
    if (round.incidents().size() > 1) {
      return Optional.of("two faults");
    }
    if (!restarting.stream().allMatch(it -> knowsOf(it, outage.get()))) {
      return Optional.of("a fault while an operation may have taken another member down");
    }
    if (seen.singlePoints().stream().anyMatch(seen.victims()::containsAll)) {
      return Optional.of("status has warned of this single point of failure");
    }
    if (outage.get().kind() == FaultKind.STALLED_DISK
        && outage.get().hitsPrimary()
        && seen.diskFailovers() >= DISK_FAILOVERS) {
      return Optional.of("the limit of failovers because of a disk");
    }
    return Optional.empty();
  }

  private static boolean has(List<Call> calls, Restarts restarts) {
    return calls.stream().anyMatch(it -> it.operation().restarts() == restarts);
  }

  private static boolean knowsOf(Call call, Incident outage) {
    return call.operation().restarts() == Restarts.IN_A_HEALTHY_SET
        && call.start().compareTo(outage.start().plus(TIME_TO_NOTICE)) >= 0;
  }
}
