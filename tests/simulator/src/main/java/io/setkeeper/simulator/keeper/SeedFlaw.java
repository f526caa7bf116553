package io.setkeeper.simulator.keeper;

/** A deliberate fault in the init container that seeds a member. */
public enum SeedFlaw {
  NONE,
  IGNORES_ITS_VOTE,
  IGNORES_THE_HISTORY,
  KEEPS_THE_CONFIG,
  NEEDS_NO_PRIMARY
}
