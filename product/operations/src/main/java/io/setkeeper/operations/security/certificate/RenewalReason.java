package io.setkeeper.operations.security.certificate;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of a {@link Renewal}. */
public enum RenewalReason implements StepReason.Code {
  SAME_CA("secret until"),
  FIRST_CALL(""),
  SECOND_CALL(""),
  EXPIRED(""),
  STORE_CA("secret"),
  CA_STORED("secret"),
  GIVE_CA("command"),
  CALL_AGAIN(""),
  CA_REPLACED("secret command"),
  RESTART("pods"),
  REPAIR("secret caSecret"),
  REPAIRED(""),
  BY_CERT_MANAGER("secret certificate"),
  NOT_OURS("secret"),
  NO_CA("secret"),
  CA_UNUSABLE("fault"),
  OTHER_CA("secret caSecret"),
  CA_OF_ANOTHER("secret"),
  CA_CHANGING(""),
  CA_CHANGED("secret");

  private final String facts;

  RenewalReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
