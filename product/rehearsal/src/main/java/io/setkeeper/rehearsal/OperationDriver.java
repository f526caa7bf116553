package io.setkeeper.rehearsal;

import io.setkeeper.engine.Operation;
import io.setkeeper.engine.wording.Wording;
import java.time.Duration;

/** The front end's loop over the steps of an operation. */
public interface OperationDriver {
  /**
   * Runs an operation to its end, and shows its progress.
   *
   * @throws CommandException if it is blocked, or makes no progress
   */
  void run(Operation operation, Wording wording, Duration pollInterval) throws InterruptedException;
}
