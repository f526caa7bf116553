package io.setkeeper.restore.state;

import io.setkeeper.core.plan.StepReason;
import java.util.Optional;

/** The reason codes for resuming and aborting a restore. */
public enum ResumeReason implements StepReason.Code {
  RESUMING("copy time"),
  RESTARTING("copy"),
  FOLLOW("copy"),
  IN_PROGRESS("copy commands"),
  CONTINUES("copy commands"),
  COMMANDS("resume abort"),
  STALLED("time stage"),
  DELETED("object copy"),
  PULL_FAILS("container message"),
  START_FAILS("container reason message"),
  EVICTED("pod"),
  NO_ROOM(""),
  ONE_AT_A_TIME("cause"),
  NO_LOG("pod cause"),
  MAY_HAVE_WRITES("copy resume abort"),
  KEPT("copy resume abort"),
  TAKEN_OVER("copy"),
  DELETE("objects"),
  DELETING("copy"),
  ABORTED("copy");

  private final String facts;

  ResumeReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }

  /** The kubelet's message changes between its attempts. */
  @Override
  public Optional<StepReason.Code> retryOf() {
    return this == PULL_FAILS || this == START_FAILS ? Optional.of(this) : Optional.empty();
  }
}
