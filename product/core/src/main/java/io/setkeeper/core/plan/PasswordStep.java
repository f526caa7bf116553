package io.setkeeper.core.plan;

/** One step of a rotation of the sidecars' password. */
public enum PasswordStep {
  /** Writes the next password into the Secret, beside the present one. */
  STORE_NEXT,

  /** Gives the user the next password, and then makes it the present one in the Secret. */
  CHANGE_USER,

  /** Replaces the pods, one by one, so that their sidecars read the password. */
  REPLACE_PODS
}
