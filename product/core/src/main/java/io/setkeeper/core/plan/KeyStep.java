package io.setkeeper.core.plan;

/** One step of a rotation of the members' key. */
public enum KeyStep {
  /** Writes a new key into the key file, after the present one. */
  ADD_KEY,

  /** Replaces the pods, one by one, so that their mongods read the key file. */
  REPLACE_PODS,

  /** Removes the former key from the key file. */
  REMOVE_FORMER_KEY
}
