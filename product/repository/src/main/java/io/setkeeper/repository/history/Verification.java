package io.setkeeper.repository.history;

import io.setkeeper.mongodb.backup.RestoreTestResult;

/**
 * The saved result of a restore test. It outlives the process that made the restore test.
 *
 * @param id its name in the repository
 * @param set the {@code replicaSetId}
 * @param rates what this restore test, or else an earlier one, has measured
 * @param tested the second of the base backup that was tested. Earlier versions did not save it,
 *     and tested the newest one before the test's start.
 * @param validates whether the test includes that base backup's indexes. Earlier versions only
 *     compared its documents.
 */
public record Verification(
    String id,
    String set,
    RestoreTestResult result,
    RestoreRates rates,
    long tested,
    boolean validates) {
  /**
   * The beginning of a fault that is about the space for a restore or about other sets, and not
   * about these backups.
   */
  public static final String ONLY_SPACE = "the data is identical, but ";

  /** A result of this version. */
  public Verification(
      String id, String set, RestoreTestResult result, RestoreRates rates, long tested) {
    this(id, set, result, rates, tested, true);
  }

  /** A result of an earlier version. */
  public Verification(String id, String set, RestoreTestResult result, RestoreRates rates) {
    this(id, set, result, rates, result.ended().minus(result.took()).getEpochSecond(), false);
  }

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
