package io.setkeeper.repository.restic;

import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.Backups;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The backups that a reader can choose from. The second repository is listed only if the first has
 * failed, or lacks what the reader needs.
 *
 * @param first the backups in the first repository; none if it has failed
 * @param failure why the first repository can't be listed
 * @param second empty if the second repository is not needed, not configured, or has failed
 */
public record RepositoryListings(
    Backups first, Optional<BackupFailure> failure, Optional<Backups> second) {
  /**
   * Lists a repository, and its second one if necessary.
   *
   * @param secondFailed gets the reason if only the second repository can't be listed
   * @throws BackupFailure if no repository can be listed, with the reason for each
   */
  public static RepositoryListings of(
      Repository first, Predicate<Backups> isEnough, Consumer<String> secondFailed)
      throws InterruptedException {
    Backups own;
    try {
      own = first.list();
    } catch (BackupFailure e) {
      Optional<Backups> second =
          listSecond(
              first,
              why -> {
                throw new BackupFailure(
                    e.getMessage() + ". The second repository has failed too: " + why, e);
              });
      if (second.isEmpty()) {
        throw e;
      }
      return new RepositoryListings(Backups.NONE, Optional.of(e), second);
    }
    return new RepositoryListings(
        own,
        Optional.empty(),
        isEnough.test(own) ? Optional.empty() : listSecond(first, secondFailed));
  }

  /** Lists only the second repository; empty if there is none, or if it has failed. */
  public static Optional<Backups> listSecond(Repository first, Consumer<String> failed)
      throws InterruptedException {
    Optional<Repository> second = first.second();
    try {
      return second.isEmpty() ? Optional.empty() : Optional.of(second.get().list());
    } catch (BackupFailure e) {
      failed.accept(String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }
}
