package io.setkeeper.core.users;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What a sidecar remembers of its own user, and the repair that follows from it.
 *
 * <p>A sidecar reads its password only when it starts, so a password that differs in MongoDB may be
 * the newer one. Writing its own would undo a rotation, and make a leaked password work again. So
 * it writes a password only that it has seen in this user, and only if the whole user was replaced:
 *
 * <pre>
 *   the user, compared with the last accepted one     the cause         the sidecar
 *   same id, same rotation                            updateUser        is outdated
 *   same id, later rotation                           rotate password   is outdated
 *   same id, earlier rotation                         an older dump     sets the password
 *   other id, rotated since                           rotate password   is outdated
 *   other id                                          createUser, dump  sets the password
 * </pre>
 *
 * <p>Setting a password keeps the id and never lowers the rotation. So each sidecar with another
 * password then finds itself outdated, and two can't take turns.
 *
 * @param accepted the user when it last had this sidecar's password
 * @param isOutdated whether it has got another password on purpose. The sidecar then changes
 *     nothing, and does not create the user either.
 */
public record SidecarUserMemory(Optional<Accepted> accepted, boolean isOutdated) {
  public static final SidecarUserMemory UNSEEN = new SidecarUserMemory(Optional.empty(), false);

  /** The time of a rotation is by the clock of another machine. */
  private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

  /**
   * The user in MongoDB.
   *
   * @param id differs each time that a user of this name is created
   * @param rotated the time of its last rotation; the epoch if there was none
   * @param hasPassword whether it has this sidecar's password
   */
  public record Stored(
      String id, Instant rotated, boolean hasPassword, boolean isRoot, boolean mayReconfigure) {}

  /** A user that had this sidecar's password at a time. */
  public record Accepted(Stored user, Instant at) {}

  /** A change that gives the sidecar its user back, with the role root. */
  public enum Repair {
    CREATE,
    SET_PASSWORD,
    GRANT_ROOT
  }

  /** The memory after a reading, which is empty if the user does not exist. */
  public SidecarUserMemory after(Optional<Stored> read, Instant now) {
    if (read.isEmpty()) {
      return this;
    }
    Stored user = read.get();
    if (user.hasPassword()) {
      return new SidecarUserMemory(
          hasLostRoot(user) ? accepted : Optional.of(new Accepted(user, now)), false);
    }
    return new SidecarUserMemory(
        accepted, isOutdated || accepted.filter(it -> wasReplaced(it, user)).isEmpty());
  }

  private static boolean wasReplaced(Accepted last, Stored user) {
    if (user.id().equals(last.user().id())) {
      return user.rotated().isBefore(last.user().rotated());
    }
    return !user.rotated().isAfter(last.user().rotated())
        || user.rotated().isBefore(last.at().minus(CLOCK_SKEW));
  }

  private boolean hasLostRoot(Stored user) {
    return !user.isRoot() && accepted.filter(it -> it.user().isRoot()).isPresent();
  }

  /** The repair that is due for the last reading. */
  public Optional<Repair> repair(Optional<Stored> read) {
    if (isOutdated) {
      return Optional.empty();
    }
    if (read.isEmpty()) {
      return Optional.of(Repair.CREATE);
    }
    if (!read.get().hasPassword()) {
      return Optional.of(Repair.SET_PASSWORD);
    }
    return read.get().mayReconfigure() && !hasLostRoot(read.get())
        ? Optional.empty()
        : Optional.of(Repair.GRANT_ROOT);
  }

  /** The time of the rotation that gave the user this sidecar's password. */
  public Instant rotated() {
    return accepted.map(it -> it.user().rotated()).orElse(Instant.EPOCH);
  }
}
