package io.setkeeper.core.invariant;

/**
 * The violation of an invariant.
 *
 * @param invariant the name of the invariant
 * @param what what was observed
 */
public record Violation(String invariant, String what) {
  @Override
  public String toString() {
    return invariant + ": " + what;
  }
}
