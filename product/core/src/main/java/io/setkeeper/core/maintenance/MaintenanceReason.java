package io.setkeeper.core.maintenance;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of {@link Maintenance}. */
public enum MaintenanceReason implements StepReason.Code {
  PAUSED("name task"),
  NOT_STEADY("task"),
  OTHER_OPERATION("operation task"),
  CERTIFICATE_VALID("until renewal"),
  RENEW("until"),
  CA_EXPIRES("until"),
  LOADING(""),
  RESTART_TO_LOAD("pod until"),
  EXPANSION_DISABLED("name"),
  ENOUGH_SPACE("name percent"),
  SHARED_DISK("claim"),
  EXPAND("claim from to percent"),
  EXPAND_EARLY("claim from to percent"),
  AT_MAXIMUM("name maximum"),
  TOO_SOON("claim time"),
  EXPANDING("claim size"),
  EXPANSION_STALLED("claim size"),
  RESTART_TO_EXPAND("pod"),
  REBUILD("pod evidence"),
  RESUME("pod"),
  OTHER_REBUILD(""),
  REBUILD_DISABLED("pod evidence"),
  FAULT_RETURNED("pod time evidence"),
  ROLLBACK_FILES("pod evidence"),
  ROLLED_BACK("pod"),
  NO_EVIDENCE("pod"),
  RECOVERED("pod"),
  INTERRUPTED("pod operation"),
  OPTED_OUT("pod"),
  REBUILD_STALLED("pod"),

  SPREAD("kind name votes voters"),
  SPREAD_DISABLED("kind name votes voters"),
  RESUME_SPREAD("");

  private final String facts;

  MaintenanceReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
