package io.setkeeper.engine.progress;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of an {@link OperationProgress}. */
public enum ProgressReason implements StepReason.Code {
  COMMAND("verb flags"),
  CLUSTER_COMMAND("verb cluster flags"),
  SAME_COMMAND(""),
  ROLLOUT(""),
  REPLACE_PODS(""),
  MIGRATION(""),
  SITE_SWITCH(""),
  REVERSE_THERE(""),
  SWITCH_THERE(""),
  ASK_STANDBY(""),
  SIDECARS_HIDE(""),
  OR_WITHDRAW("annotation"),
  PROMOTION(""),
  REJOIN(""),
  IN_PLACE_RESTORE(""),
  UPGRADE("image"),
  ROLLBACK("image"),
  RAISE_FEATURES(""),
  REMOVE_NOTES(""),
  OR_BACK("note flags"),
  FURTHER_RELEASE(""),
  NO_WAY_BACK(""),
  FINISH_ON_ACTIVE(""),
  THROUGH_MONGOS(""),
  HOLDS_CLUSTER(""),
  TLS_ON(""),
  TLS_OFF(""),
  TLS_HALFWAY(""),
  PODS_WITH_TLS("mode"),
  OR_TLS_OFF("target"),
  AUTH_ON(""),
  AUTH_OFF(""),
  AUTH_HALFWAY(""),
  PODS_WITHOUT_AUTH(""),
  PODS_ACCEPT_AUTH(""),
  PODS_REQUIRE_AUTH(""),
  CLIENTS_FIRST(""),
  UNLESS_FOR_CLIENTS(""),
  KEY_ROTATION(""),
  ADD_KEY(""),
  REMOVE_KEY(""),
  PASSWORD_ROTATION(""),
  CHANGE_PASSWORD(""),
  CERTIFICATE_ROTATION(""),
  WRITE_FILES(""),
  GROWTH("size"),
  GROW("pod"),
  REPLACE_STATEFUL_SET(""),
  RENEWAL(""),
  MOVE("pod"),
  UNEQUAL_VOLUMES("sizes"),
  MAYBE_RESIZE(""),
  REPLACEMENT("pod"),
  TAKE_VOTE(""),
  DELETE_VOLUME(""),
  SYNC_AND_VOTE(""),
  MARK_MEMBER(""),
  SYNC_MEMBER(""),
  SPREAD(""),
  SPREAD_MOVE("pod"),
  REPLACE_COMMAND("pod");

  private final String facts;

  ProgressReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
