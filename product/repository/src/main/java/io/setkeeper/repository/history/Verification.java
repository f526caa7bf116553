package io.setkeeper.repository.history;

import io.setkeeper.mongodb.backup.RestoreTestResult;

/**
 * The saved result of a restore test. It outlives the process that made the restore test.
 *
 * @param id its name in the repository
 * @param set the {@code replicaSetId}
 * @param rates what this restore test, or else an earlier one, has measured
 */
public record Verification(String id, String set, RestoreTestResult result, RestoreRates rates) {
  /**
   * The beginning of a fault that is about the space for a restore or about other sets, and not
   * about these backups.
   */
  public static final String ONLY_SPACE = "the data is identical, but ";

  /** A result without rates. */
  public Verification(String id, String set, RestoreTestResult result) {
    this(id, set, result, RestoreRates.UNMEASURED);
  }

  /** Whether it found the backups themselves sound. */
  public boolean foundSound() {
    return isSound(result);
  }

  public static boolean isSound(RestoreTestResult result) {
    return result.fault().isEmpty() || result.fault().startsWith(ONLY_SPACE);
  }
}
