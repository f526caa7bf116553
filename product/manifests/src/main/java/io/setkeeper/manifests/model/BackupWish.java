package io.setkeeper.manifests.model;

/**
 * The backups that a user asks for.
 *
 * @param repository the address of restic's repository
 * @param password a new password for it
 * @param image the image that has the program
 */
public record BackupWish(String repository, String password, String image) {
  /** The wish without the password. */
  @Override
  public String toString() {
    return "backups in " + repository;
  }
}
