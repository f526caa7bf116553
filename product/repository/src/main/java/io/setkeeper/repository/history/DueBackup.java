package io.setkeeper.repository.history;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.mongodb.backup.RecoveryTime;
import io.setkeeper.system.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The decision whether a base backup is due. Pure. */
public final class DueBackup {
  /**
   * The time after which the first base backup is followed by a second one. A restore test compares
   * two, and a new set should not wait a day for it.
   */
  static final Duration FIRST_RESTORE_TEST = Duration.ofMinutes(5);

  /**
   * The age that the newest entry of an idle set's oplog can have. A base backup made at 03:00 is
   * then dated a little earlier.
   */
  private static final Duration IDLE = Duration.ofSeconds(30);

  /** The least age of a base backup that is replaced for the sake of the recovery time. */
  private static final Duration BETWEEN_ADDITIONAL = Duration.ofHours(1);

  private DueBackup() {}

  /**
   * Why a base backup of a set is due now; empty if none is.
   *
   * @param set its {@code replicaSetId}
   */
  public static Optional<String> why(Backups backups, String set, Schedule schedule, Instant now) {
    Optional<BaseBackup> newest = backups.newest(set);
    if (newest.isEmpty()) {
      return Optional.of("this replica set has none yet");
    }
    BaseBackup copy = newest.get();
    if (backups.archived(set).filter(to -> to.compareTo(backups.reach(copy)) > 0).isPresent()) {
      return Optional.of("the oplog archive has a gap after the last one");
    }
    Instant taken = Instant.ofEpochSecond(copy.at().seconds());
    if (taken.plus(IDLE).isBefore(schedule.latest(now))) {
      return Optional.of("the last one dates from " + taken);
    }
    return Optional.empty();
  }

  /** Why the first restore test calls for a base backup; empty if it does not. */
  public static Optional<String> forRestoreTest(Backups backups, String set, Instant now) {
    return backups
        .newest(set)
        .filter(it -> backups.restoreTestOf(it).isEmpty())
        .filter(
            it -> !Instant.ofEpochSecond(it.at().seconds()).plus(FIRST_RESTORE_TEST).isAfter(now))
        .map(_ -> "the first restore test needs a second one");
  }

  /** Whether the request for a base backup of a time or later is still to be fulfilled. */
  public static boolean isOpen(Backups backups, String set, Instant order) {
    return backups.newest(set).filter(it -> it.at().seconds() >= order.getEpochSecond()).isEmpty();
  }

  /**
   * Why a base backup is due after an upgrade; empty if none is. The next release could not open
   * the last one.
   *
   * @param features the featureCompatibilityVersion that the set has now
   */
  public static Optional<String> afterUpgrade(Backups backups, String set, MongoVersion features) {
    return backups
        .newest(set)
        .filter(copy -> copy.differsFrom(features))
        .map(_ -> "the featureCompatibilityVersion is now " + features);
  }

  /**
   * Why the recovery time calls for a base backup; empty if it does not. One is due when the oplog
   * has used three quarters of the time that the target leaves for it, because writes continue
   * until the backup is saved. Each backup locks a member, so it must also shorten a restore by a
   * tenth, even if the target is out of reach.
   */
  public static Optional<String> forRecoveryTime(
      RecoveryTime time, BaseBackup newest, Instant now) {
    long replay = time.replay().toSeconds();
    if (Instant.ofEpochSecond(newest.at().seconds()).plus(BETWEEN_ADDITIONAL).isAfter(now)
        || replay * 10 < time.estimate().toSeconds()) {
      return Optional.empty();
    }
    return time.target()
        .filter(target -> replay * 4 >= target.minus(time.withoutOplog()).toSeconds() * 3)
        .map(target ->
            "a restore would take about %s, and the target is %s"
                .formatted(DurationText.rounded(time.estimate()), DurationText.rounded(target)));
  }
}
