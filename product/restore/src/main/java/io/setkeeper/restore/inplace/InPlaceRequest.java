package io.setkeeper.restore.inplace;

import io.setkeeper.restore.common.RestoreRequest;
import java.util.Optional;

/** What the user asks of an in-place restore. */
public sealed interface InPlaceRequest {
  /**
   * Restores the data, and switches to it.
   *
   * @param restore empty to resume, whatever the target time is
   * @param isConfirmed if not, the operation ends before the switch
   */
  record Forward(Optional<RestoreRequest> restore, boolean isConfirmed) implements InPlaceRequest {}

  /** Switches to the previous data. Before the first switch, it is the same as {@link Abort}. */
  record Back() implements InPlaceRequest {}

  /**
   * Deletes the volumes that are not in use.
   *
   * @param isConfirmed whether to do so even if the set is not healthy
   */
  record Finish(boolean isConfirmed) implements InPlaceRequest {}

  /** Removes a restore that has not switched. */
  record Abort() implements InPlaceRequest {}
}
