package io.setkeeper.cli.backup;

import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.restore.state.RestoreState;
import java.util.Optional;

/**
 * One kind of {@code setkeeper restore}. One with options of its own is a mixin of {@link
 * RestoreCommand}.
 */
interface RestoreMode {
  /** The option by which the user has chosen this mode, such as {@code --in-place}. */
  Optional<String> chosenBy();

  /** Starts or resumes the restore, and returns the exit code. */
  int run(RestoreArguments arguments) throws InterruptedException;

  /** Whether {@link #abort} is responsible for restores of this kind. */
  boolean aborts(RestoreState.Mode mode);

  /** Removes an unfinished restore, for {@code --abort}. It honors {@code --dry-run}. */
  void abort(KubeSession session, RestoreState state, RestoreArguments arguments)
      throws InterruptedException;
}
