package io.setkeeper.cli.backup;

import io.setkeeper.restore.state.RestoreState;
import java.util.Optional;

/**
 * A mode of {@code setkeeper restore} that an option chooses instead of {@link NewSetRestore}. It
 * is a mixin of {@link RestoreCommand}.
 */
interface RestoreMode {
  /** The option by which the user has chosen this mode, such as {@code --in-place}. */
  Optional<String> chosenBy();

  /** Starts or resumes the restore, and returns the exit code. */
  int run(RestoreArguments arguments) throws InterruptedException;

  /** Whether a stored restore is of this mode. */
  boolean matches(RestoreState.Mode mode);
}
