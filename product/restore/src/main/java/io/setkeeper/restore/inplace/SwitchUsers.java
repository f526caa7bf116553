package io.setkeeper.restore.inplace;

import io.setkeeper.mongodb.Grants;
import io.setkeeper.mongodb.UserSnapshot;
import io.setkeeper.restore.inplace.InPlaceState.Side;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The revocations that a switch must carry to the data on the spare volumes. It is stored as JSON,
 * with the names of these components and constants. Pure.
 *
 * <p>Each side's users are recorded when its members first answer, and when they leave it. Whoever
 * was dropped, got another password or lost a role in between is locked on the other side. So a
 * user who has only ever existed on one side keeps working there.
 */
record SwitchUsers(List<Part> parts) {
  static final SwitchUsers NONE = new SwitchUsers(List.of());

  /** How far the revoked users of a side are locked. */
  enum Progress {
    /** Pods are locking them on the spare volumes. */
    LOCKING,
    /** They are locked on each volume, but not yet in the oplog. */
    ON_VOLUMES,
    /** Only the primary can lock them. */
    FAILED
  }

  /**
   * The data of one replica set on one side.
   *
   * @param users the text of its last {@link UserSnapshot}; blank if there is none
   * @param revoked the keys of the users whom its primary has not locked yet
   * @param since if the other side did not answer, the time from which its archive must tell
   *     further ones, as {@code before:SECONDS,INCREMENT}; else blank
   */
  record Part(
      Side side, String set, String users, List<String> revoked, String since, Progress progress) {
    boolean hasRevoked() {
      return !revoked.isEmpty() || !since.isEmpty();
    }
  }

  Part part(Side side, String set) {
    return parts.stream()
        .filter(it -> it.side() == side && it.set().equals(set))
        .findFirst()
        .orElse(new Part(side, set, "", List.of(), "", Progress.ON_VOLUMES));
  }

  Optional<UserSnapshot> users(Side side, String set) {
    return UserSnapshot.parse(part(side, set).users());
  }

  /** The parts of a side that have revoked users. */
  List<Part> due(Side side) {
    return parts.stream().filter(it -> it.side() == side && it.hasRevoked()).toList();
  }

  List<Part> locking(Side side) {
    return due(side).stream().filter(it -> it.progress() == Progress.LOCKING).toList();
  }

  SwitchUsers recording(Side side, String set, UserSnapshot now) {
    Part old = part(side, set);
    return with(new Part(side, set, now.text(), old.revoked(), old.since(), old.progress()));
  }

  /**
   * Adds what was revoked on the side that the members leave.
   *
   * @param sidecars the keys of the sidecars' users, without whom the set would not work
   */
  SwitchUsers leaving(Side side, Side goal, String set, UserSnapshot now, Set<String> sidecars) {
    Part other = part(goal, set);
    Map<String, UserSnapshot.User> own = usersOf(side, set);
    Set<String> revoked = new TreeSet<>(other.revoked());
    Grants here = users(side, set).map(UserSnapshot::grants).orElse(Grants.UNKNOWN);
    Grants there = users(goal, set).map(UserSnapshot::grants).orElse(here);
    own.forEach((key, then) -> {
      // The sidecars narrow a declared role here, too, if it was narrowed on the other side.
      boolean hasLost = here.hasLost(key, now.grants()) && there.hasLost(key, now.grants());
      if (!now.users().containsKey(key) || hasNewPassword(key, then, now) || hasLost) {
        revoked.add(key);
      }
    });
    usersOf(goal, set)
        .forEach((key, then) -> {
          // The sidecars create each declared user, maybe only after this side was recorded.
          boolean isUndeclared = then.isManaged() && !now.users().containsKey(key);
          // A password may have changed before this side was recorded. That of a declared user
          // differs anyway, because each side has its own salt.
          boolean isChanged =
              (own.isEmpty() || !then.isManaged()) && hasNewPassword(key, then, now);
          if (!then.isLocked() && (isUndeclared || isChanged)) {
            revoked.add(key);
          }
        });
    revoked.removeAll(sidecars);
    Progress progress = other.revoked().containsAll(revoked) ? other.progress() : Progress.LOCKING;
    return recording(side, set, now)
        .with(new Part(goal, set, other.users(), List.copyOf(revoked), other.since(), progress));
  }

  /** The same if no member answers. A side that was never recorded has never answered. */
  SwitchUsers leavingUnasked(Side side, Side goal, String set) {
    Part other = part(goal, set);
    return users(side, set)
        .filter(_ -> other.since().isEmpty())
        .map(it -> "before:%d,%d".formatted(it.at().seconds(), it.at().increment() + 1))
        .map(it -> with(new Part(goal, set, other.users(), other.revoked(), it, Progress.LOCKING)))
        .orElse(this);
  }

  private Map<String, UserSnapshot.User> usersOf(Side side, String set) {
    return users(side, set).map(UserSnapshot::users).orElse(Map.of());
  }

  /** A lock is none, and neither is the password that a sidecar gives a locked user. */
  private static boolean hasNewPassword(String key, UserSnapshot.User then, UserSnapshot now) {
    UserSnapshot.User user = now.users().get(key);
    return user != null
        && !user.isLocked()
        && !(then.isLocked() && user.isManaged())
        && !user.password().equals(then.password());
  }

  /** The state after the pods on a side's volumes have finished. */
  SwitchUsers lockedAhead(Side side, Progress result) {
    SwitchUsers next = this;
    for (Part it : locking(side)) {
      next = next.with(new Part(side, it.set(), it.users(), it.revoked(), it.since(), result));
    }
    return next;
  }

  /** The state after a primary has locked its users. */
  SwitchUsers locked(Part part) {
    return with(
        new Part(part.side(), part.set(), part.users(), List.of(), "", Progress.ON_VOLUMES));
  }

  private SwitchUsers with(Part part) {
    return new SwitchUsers(
        Stream.concat(
                parts.stream()
                    .filter(it -> it.side() != part.side() || !it.set().equals(part.set())),
                Stream.of(part))
            .toList());
  }
}
