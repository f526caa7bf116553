package io.setkeeper.operations.standby.rejoin;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of {@link RejoinProcedure}. */
public enum RejoinReason implements StepReason.Code {
  SAVE("pod time"),
  KEEP("volumes"),
  DELETE("pvcs"),
  SYNC(""),
  READING("pod time"),
  SAVING("percent"),
  SAVED("file"),
  WRITES("collection count"),
  NO_WRITES("pod"),
  INCOMPLETE("pod first"),
  UNREAD("pvcs"),
  KEEPING("volumes"),
  NOT_KEPT(""),
  QUESTION("pvcs"),
  DELETING("pvcs"),
  PVCS_TERMINATING("pvcs"),
  SYNCING("pod percent size"),
  REJOINED(""),
  KEPT("volume"),
  NOT_FENCED(""),
  NO_ACTIVE_SITE("why"),
  OLD_CONFIG("pod"),
  SILENT("pod why"),
  NOT_READ("pod"),
  NOT_WRITTEN("file why"),
  MUST_KEEP("volumes"),
  CHANGED(""),
  NOT_CONFIRMED("");

  private final String facts;

  RejoinReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
