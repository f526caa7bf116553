package io.setkeeper.core.plan;

/** A step of a {@link UserRotation}. */
public enum UserRotationStep {
  /** Writes the other user and a new password into the Secret, in one change. */
  SWITCH_USER,
  /** Orders the sidecar to drop the former user. */
  ORDER_DROP,
  /** Removes orders that are carried out, or that name the present user. */
  REMOVE_ORDERS,
  /** Removes the rotation's mark from the Secret. */
  REMOVE_MARK
}
