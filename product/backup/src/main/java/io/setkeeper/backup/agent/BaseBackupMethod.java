package io.setkeeper.backup.agent;

/**
 * A way to store the member's files in the repository as a base backup, and to run its restore
 * test.
 */
interface BaseBackupMethod {
  /**
   * Takes, saves and verifies a base backup.
   *
   * @return false if this way is not available here, so that the next one is tried
   * @throws io.setkeeper.repository.BackupFailure if it has failed
   */
  boolean copy(BaseBackupAttempt attempt) throws InterruptedException;
}
