package io.setkeeper.operations.storage.rescue;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of {@link VolumeRescue}. */
public enum RescueReason implements StepReason.Code {
  WILL_SAVE("pod copy rollback"),
  SAVED("pod copy rollback"),
  NOT_KNOWN("pod"),
  NOT_SEARCHED("pod why"),
  DISCARDED("loss"),
  NOT_SAVED("pod why rollback"),
  NOT_WRITTEN("pod copy why"),
  UNATTENDED("pod rollback"),
  ARCHIVING("pods time"),
  UNARCHIVED("pods time"),
  UNATTENDED_OPLOG("pod time"),
  SPARE_NOT_SAVED("claim directory rollback"),
  SPARE_UNCONFIRMED("claim"),
  SPARE_UNARCHIVED("claim time");

  private final String facts;

  RescueReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
