package io.setkeeper.backup.restore;

import io.setkeeper.repository.BackupFailure;
import java.util.stream.Stream;

/** The cause of a failure to read a snapshot, which another repository may have intact. */
final class ReadFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  ReadFailure(BackupFailure cause) {
    super(cause);
  }

  /** Whether it has caused a failure, or that of a further attempt. */
  static boolean isIn(Throwable thrown) {
    return thrown instanceof ReadFailure
        || Stream.concat(Stream.ofNullable(thrown.getCause()), Stream.of(thrown.getSuppressed()))
            .anyMatch(ReadFailure::isIn);
  }
}
