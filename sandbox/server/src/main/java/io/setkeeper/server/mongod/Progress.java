package io.setkeeper.server.mongod;

import io.setkeeper.remote.Environment;
import java.util.function.Consumer;

/** The progress of a download, as the user sees it. Used by one thread. */
sealed interface Progress permits ProgressBar, ProgressLines {
  /**
   * Some more has arrived.
   *
   * @param all the file's length; -1 if it is not known
   */
  void at(long bytes, long all);

  /** The download has ended, well or not. */
  void end();

  /**
   * A bar if the process has a terminal, or else lines.
   *
   * @param what the name of the thing that is downloaded
   * @param out receives the lines
   */
  static Progress of(String what, Environment environment, Consumer<String> out) {
    return environment.hasTerminal()
        ? new ProgressBar(what, System.err)
        : new ProgressLines(what, out);
  }
}
