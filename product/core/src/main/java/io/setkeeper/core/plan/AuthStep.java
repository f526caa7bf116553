package io.setkeeper.core.plan;

/** A step of an {@link AuthTransition}. */
public sealed interface AuthStep {
  /** Create the Secret with the key file and the sidecars' password. */
  record CreateSecret() implements AuthStep {}

  /** Create the sidecars' user. */
  record CreateUser() implements AuthStep {}

  /** Replace the pods by those of a mode. */
  record ReplacePods(AuthMode mode) implements AuthStep {}
}
