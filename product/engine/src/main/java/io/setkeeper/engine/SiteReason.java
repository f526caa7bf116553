package io.setkeeper.engine;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of operations on a set with a standby. */
public enum SiteReason implements StepReason.Code {
  ACTIVE_ONLY("command"),
  NEEDS_REMOVAL("command"),
  MISSING(""),
  NOT_TESTED(""),
  DISCONNECTED(""),
  FENCED(""),
  REMOVED(""),
  UNFINISHED("operation next"),
  CONTINUE_WITH("command"),
  UPGRADE_BOTH(""),
  STANDBY_NOT_UPGRADED("members release"),
  RAISE_ON_ACTIVE("release"),
  STANDBY_UPGRADED("release"),
  BEGIN_ON_ACTIVE("secret command"),
  KEY_ON_BOTH(""),
  KEY_MISSING("members command"),
  CA_ON_BOTH(""),
  COPY_CA("command"),
  CA_NOT_TRUSTED("members"),
  CA_IN_USE("members"),
  COPY_PASSWORD("command"),
  COPY_USER("secret command");

  private final String facts;

  SiteReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
