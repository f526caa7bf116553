package io.setkeeper.sandbox.store;

/** Whether a write is stored. */
public enum Mode {
  STORE,
  /** The write is checked and answered, but not stored. */
  DRY_RUN
}
