package io.setkeeper.operations.storage.replace;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of {@link ReplaceProcedure}. */
public enum ReplaceReason implements StepReason.Code {
  FORCE_DELETE("pod node"),
  WHEN_STEPS_BEGIN(""),
  SYNC_ESTIMATE("pod data time"),
  NODE_MAY_RUN("node"),
  SAME_NODE("node"),
  NOT_LOCAL("node"),
  ATTRIBUTES_LOST("claim patch"),
  EXCLUDING("pod"),
  DELETING("pod claims"),
  VOLUME_MAY_STAY("volume"),
  FORCE_DELETING("pod node"),
  NOT_FORCED("pod"),
  EXPANDING("pod size"),
  REPLACED("pod"),
  NOT_HEALTHY_YET("obstacle"),
  NOT_WANTED("pod"),
  NO_PVCS("pod"),
  VOLUME_CAN_FOLLOW("pod node"),
  VOLUME_UNKNOWN("pod node"),
  LOWER_POD_NOT_READY("pod other"),
  CANT_EXPAND("pod size"),
  TEMPLATE_TOO_SMALL("data size");

  private final String facts;

  ReplaceReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
