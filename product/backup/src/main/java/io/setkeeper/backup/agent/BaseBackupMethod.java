package io.setkeeper.backup.agent;

/** A way to bring a copy of the member's files into the repository, and to prove it. */
interface BaseBackupMethod {
  /**
   * Takes, saves and proves a copy.
   *
   * @return false if this way is not available here, so that the next one is tried
   * @throws io.setkeeper.repository.BackupFailure if it has failed
   */
  boolean copy(BaseBackupAttempt attempt) throws InterruptedException;
}
