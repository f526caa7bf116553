package io.setkeeper.core.plan;

/** A step of a {@link LoginTransition}. */
public sealed interface LoginStep {
  /** Create the Secret with the key file and the sidecars' password. */
  record CreateSecret() implements LoginStep {}

  /** Create the sidecars' user. */
  record CreateUser() implements LoginStep {}

  /** Replace the pods by those of a mode. */
  record ReplacePods(LoginMode mode) implements LoginStep {}
}
