package io.setkeeper.backup.mongod;

/**
 * How much memory a replay takes, and whether mongod keeps the document versions that it replaces.
 */
public enum ReplayMode {
  /** For a restore: the largest cache that the memory allows, and no old versions. */
  FAST,
  /**
   * For a restore test, which may share its pod with a member, and for a restore that was killed: a
   * small cache, and no old versions.
   */
  SMALL_CACHE,
  /**
   * For opening a new base backup, and after a {@link ReplayFailure}: a small cache, and an
   * ordinary startup recovery.
   */
  CONSERVATIVE;

  /**
   * The mode with which a restore begins. An earlier attempt may have been killed for its memory
   * use.
   */
  public static ReplayMode ofRestore(boolean wasInterrupted) {
    return wasInterrupted ? SMALL_CACHE : FAST;
  }
}
