package io.setkeeper.e2e.history;

import io.setkeeper.e2e.history.Event.Excuse;
import io.setkeeper.e2e.history.FaultKind.Reach;
import io.setkeeper.e2e.history.Operation.Restarts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The manual's promises about the availability of writes, for one round. A set survives one member
 * or node that is down, unless it has warned that it won't.
 *
 * @param singlePoints the groups of members whose loss stops writes, as {@code status} warned
 * @param dataVoters the voters with data before the round
 * @param diskFailovers the failovers because of a disk in the hour before
 */
public record Promises(List<Set<String>> singlePoints, long dataVoters, int diskFailovers) {
  /** The longest time without an acknowledged write. */
  public static final Duration LONGEST_STALL = Duration.ofSeconds(15);

  /** After this time, a command must know that a member is down. */
  static final Duration TIME_TO_NOTICE = Duration.ofSeconds(10);

  /** After the repair of a fault, its members may need this many milliseconds to start. */
  private static final long RECOVERY = Duration.ofMinutes(2).toMillis();

  /** Beyond this many in an hour, a stalled primary stays for longer than any fault lasts. */
  private static final int DISK_FAILOVERS = 2;

  /**
   * A fault as it was played.
   *
   * @param victims the members that it took down
   */
  public record Outage(
      FaultKind kind, Set<String> victims, boolean hitPrimary, long from, long to) {
    private long recovered() {
      return to + RECOVERY;
    }
  }

  /**
   * An operation that has changed the set.
   *
   * @param to when it had finished, with its rollout
   * @param isAnnounced whether its command said that writes would wait
   */
  public record Activity(Operation operation, boolean isAnnounced, long from, long to) {}

  /** Returns the periods in which writes may stop. */
  public List<Excuse> excuses(List<Activity> activities, List<Outage> outages) {
    List<Activity> restarting =
        activities.stream().filter(it -> it.operation().restarts() != Restarts.NONE).toList();
    List<Excuse> all = new ArrayList<>();
    for (Activity it : restarting) {
      excuse(it, restarting).ifPresent(why -> all.add(new Excuse(it.from(), it.to(), why)));
    }
    for (Outage it : outages) {
      if (it.kind().reach() != Reach.NO_MEMBER) {
        excuse(it, restarting)
            .ifPresent(why -> all.add(new Excuse(it.from(), it.recovered(), why)));
      }
    }
    if (outages.size() == 2) {
      together(outages.getFirst(), outages.getLast()).ifPresent(all::add);
    }
    return all;
  }

  private Optional<String> excuse(Activity activity, List<Activity> restarting) {
    if (activity.operation().restarts() == Restarts.ALL_AT_ONCE) {
      return Optional.of("an in-place restore stops all members");
    }
    if (activity.isAnnounced()) {
      return Optional.of("a command has said so");
    }
    if (restarting.size() > 1 && activity.operation().restarts() == Restarts.BY_KUBERNETES) {
      return Optional.of("Kubernetes takes a member down during another operation");
    }
    if (singlePoints.stream().anyMatch(it -> it.size() == 1)) {
      return Optional.of("status has warned that the set needs a member that restarts");
    }
    return Optional.empty();
  }

  private Optional<String> excuse(Outage outage, List<Activity> restarting) {
    if (singlePoints.stream().anyMatch(outage.victims()::containsAll)) {
      return Optional.of("status has warned of this single point of failure");
    }
    if (outage.kind() == FaultKind.STALLED_DISK
        && outage.hitPrimary()
        && diskFailovers >= DISK_FAILOVERS) {
      return Optional.of("the limit of failovers because of a disk");
    }
    if (restarting.stream().anyMatch(it -> takesTooMany(it, outage))) {
      return Optional.of("a fault while an operation may have taken another member down");
    }
    return Optional.empty();
  }

  private boolean takesTooMany(Activity activity, Outage outage) {
    boolean isOver = activity.to() < outage.from();
    boolean knowsOfIt =
        activity.operation().restarts() == Restarts.IN_A_HEALTHY_SET
            && activity.from() >= outage.from() + TIME_TO_NOTICE.toMillis();
    boolean hasRoomForBoth =
        dataVoters == 5 && outage.victims().size() == 1 && activity.operation() != Operation.SCALE;
    return !isOver && !knowsOfIt && !hasRoomForBoth;
  }

  /** Beside a member that is down, only a fault of the backups is harmless. */
  private static Optional<Excuse> together(Outage one, Outage other) {
    List<FaultKind> kinds = List.of(one.kind(), other.kind());
    if (kinds.stream().allMatch(it -> it.reach() == Reach.NO_MEMBER)
        || kinds.contains(FaultKind.BUCKET_DOWN)
        || kinds.contains(FaultKind.KILLED_BACKUP_PROCESS)) {
      return Optional.empty();
    }
    return Optional.of(
        new Excuse(
            Math.max(one.from(), other.from()),
            Math.max(one.recovered(), other.recovered()),
            "two faults"));
  }
}
