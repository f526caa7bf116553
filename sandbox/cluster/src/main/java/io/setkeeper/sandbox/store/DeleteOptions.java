package io.setkeeper.sandbox.store;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * The options of a delete.
 *
 * @param graceSeconds the grace period, which replaces the object's own; 0 or more
 * @param propagation what happens to the objects that it owns
 * @param uid deletes the object only if it has this uid
 * @param resourceVersion deletes the object only if it has this version
 */
public record DeleteOptions(
    OptionalLong graceSeconds,
    Propagation propagation,
    Optional<String> uid,
    Optional<String> resourceVersion) {

  /** What happens to the objects that the deleted object owns. */
  public enum Propagation {
    /** They are deleted after their owner. */
    BACKGROUND,
    /** They are deleted before their owner. */
    FOREGROUND,
    /** They stay, and lose this owner. */
    ORPHAN
  }

  /** The object's own grace period, and background propagation. */
  public static final DeleteOptions DEFAULT =
      new DeleteOptions(
          OptionalLong.empty(), Propagation.BACKGROUND, Optional.empty(), Optional.empty());

  /** Immediate deletion. The node uses it when a pod's processes have ended. */
  public static final DeleteOptions NOW = DEFAULT.withGrace(0);

  /** The same options with another grace period. */
  public DeleteOptions withGrace(long seconds) {
    return new DeleteOptions(OptionalLong.of(seconds), propagation, uid, resourceVersion);
  }

  /** The same options, limited to an object with this uid. */
  public DeleteOptions onlyUid(String wanted) {
    return new DeleteOptions(graceSeconds, propagation, Optional.of(wanted), resourceVersion);
  }
}
