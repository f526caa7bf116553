package io.setkeeper.cli;

import io.setkeeper.remote.Refusal;
import io.setkeeper.server.ServerProcess;
import io.setkeeper.server.StateFolder;

/**
 * Thrown when a verb needs a running sandbox and there is none. A verb that can do with the files
 * in the state folder catches it.
 */
final class StoppedSandbox extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private final transient StateFolder folder;

  StoppedSandbox(StateFolder folder) {
    this.folder = folder;
  }

  /** The sandbox's folder. It need not exist. */
  StateFolder folder() {
    return folder;
  }

  /** The message for the user of any other verb. */
  Refusal refusal() {
    return ServerProcess.notRunning(folder);
  }
}
