package io.setkeeper.e2e.history;

/** What the owner of the set does in a {@link Schedule}. */
public enum Operation {
  SCALE(Restarts.BY_KUBERNETES),
  RESTART(Restarts.BY_KUBERNETES),
  CHOOSE_PRIMARY(Restarts.NONE),
  UPGRADE(Restarts.IN_A_HEALTHY_SET),
  EXPAND_VOLUMES(Restarts.NONE),
  NEW_VOLUMES(Restarts.IN_A_HEALTHY_SET),
  REPLACE(Restarts.IN_A_HEALTHY_SET),
  SPREAD(Restarts.IN_A_HEALTHY_SET),
  ROTATE_KEY_FILE(Restarts.IN_A_HEALTHY_SET),
  ROTATE_SIDECARS_PASSWORD(Restarts.IN_A_HEALTHY_SET),
  ROTATE_APPLICATIONS_PASSWORD(Restarts.NONE),
  ROTATE_CERTIFICATES(Restarts.NONE),
  BACK_UP(Restarts.NONE),
  UNDO(Restarts.NONE),
  RESTORE_COLLECTION(Restarts.NONE),
  RESTORE_NEW_SET(Restarts.NONE),
  RESTORE_IN_PLACE(Restarts.ALL_AT_ONCE);

  /** How an operation takes members down. */
  public enum Restarts {
    NONE,
    /** One at a time, and a step begins only after a look at the members. */
    IN_A_HEALTHY_SET,
    /** Kubernetes does it at once, and knows only which pods were ready some seconds ago. */
    BY_KUBERNETES,
    ALL_AT_ONCE
  }

  private final Restarts restarts;

  Operation(Restarts restarts) {
    this.restarts = restarts;
  }

  Restarts restarts() {
    return restarts;
  }
}
