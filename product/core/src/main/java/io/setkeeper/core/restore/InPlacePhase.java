package io.setkeeper.core.restore;

/** The phases of an in-place restore. Their names are stored. */
public enum InPlacePhase {
  /** New volumes are being filled. The set is untouched. */
  STAGING,
  /** The new volumes are verified, and the user has not confirmed the switch. */
  READY,
  STOPPING,
  /** No member can start, and the PVs are being reserved for their next PVCs. */
  RESERVING,
  BINDING,
  STARTING,
  SWITCHED,
  /** The volumes that are not in use are being deleted. */
  DISCARDING;

  public boolean isBeforeSwitch() {
    return this == STAGING || this == READY;
  }

  /** Whether PVs may lack a PVC, or their own reclaim policy. */
  public boolean isMovingVolumes() {
    return this == STOPPING || this == RESERVING || this == BINDING;
  }
}
