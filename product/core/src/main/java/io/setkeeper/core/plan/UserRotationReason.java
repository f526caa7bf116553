package io.setkeeper.core.plan;

/** The reason codes of {@link UserRotation}. */
public enum UserRotationReason implements StepReason.Code {
  AWAIT_SIDECAR("user"),
  USER_PROBLEM("problem"),
  NAME_TAKEN("user secret"),
  WRITTEN_BACK("secret user next"),
  IN_USE("user clients connection"),
  JUST_USED("user time clients"),
  BEHIND_MONGOS("user"),
  MEMBER_SILENT("members user"),
  AWAIT_MEMBERS("members user"),
  AWAIT_DROP("user");

  private final String facts;

  UserRotationReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
