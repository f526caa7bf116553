package io.setkeeper.backup.agent;

/**
 * Thrown if there can be no base backup from a VolumeSnapshot. A copy of the files may still work.
 */
final class SnapshotFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  SnapshotFailure(String message) {
    super(message);
  }
}
