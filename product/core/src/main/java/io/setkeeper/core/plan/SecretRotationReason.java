package io.setkeeper.core.plan;

/** The reason codes of the decisions of a rotation. */
public enum SecretRotationReason implements StepReason.Code {
  NOT_HEALTHY("obstacle"),
  KEY_ROTATED_MEANWHILE(""),
  PASSWORD_ROTATED_MEANWHILE("");

  private final String facts;

  SecretRotationReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
