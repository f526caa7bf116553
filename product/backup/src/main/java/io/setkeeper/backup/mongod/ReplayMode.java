package io.setkeeper.backup.mongod;

/**
 * How much memory a replay takes, and whether mongod keeps the document versions that it replaces.
 */
public enum ReplayMode {
  /** For a restore: the largest cache that the memory allows, and no old versions. */
  FAST,
  /**
   * For a restore test, which may share its pod with a member: a small cache, and no old versions.
   */
  SMALL_CACHE,
  /**
   * For a restore after a {@link ReplayFailure}: a small cache, and an ordinary startup recovery.
   */
  CONSERVATIVE
}
