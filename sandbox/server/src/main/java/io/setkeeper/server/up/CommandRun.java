package io.setkeeper.server.up;

import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.connect.ChildProcess;
import io.setkeeper.server.ServerProcess;
import io.setkeeper.server.StateDirectory;
import io.setkeeper.system.ShutdownSignal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * {@code setkeeper up -- COMMAND}: runs a command while a replica set is up, and then ends the set.
 */
public final class CommandRun {
  private final UpWorkflow workflow;
  private final List<String> command;
  private final boolean temporary;
  private boolean ended;

  /**
   * Prepares the run.
   *
   * @param workflow brings the set up
   * @param temporary whether the sandbox has a directory that only this run uses
   */
  public CommandRun(UpWorkflow workflow, List<String> command, boolean temporary) {
    this.workflow = workflow;
    this.command = command;
    this.temporary = temporary;
  }

  /** Returns the command's exit code. */
  public int run() throws InterruptedException {
    try (ChildProcess child = start()) {
      int code = child.await();
      end();
      return code;
    }
  }

  private ChildProcess start() throws InterruptedException {
    ServerProcess server = workflow.server();
    boolean started = false;
    try (ShutdownSignal.Action _ = ShutdownSignal.then("end", this::end)) {
      String uri =
          workflow
              .untilHealthy()
              .orElseThrow(() ->
                  new CommandException(
                      "There is no connection string, because the files have no replica set"
                          + " with members, and no complete sharded cluster",
                      "Name files with a StatefulSet whose mongod has --replSet, and with 1"
                          + " replica or more"));
      Map<String, String> variables = new HashMap<>(workflow.objects().setup().variables(uri));
      variables.put(StateDirectory.VARIABLE, server.state().path().toString());
      ChildProcess child = ChildProcess.start(command, variables, this::end);
      started = true;
      return child;
    } finally {
      if (!started && workflow.ours() && server.isRunning() && !ShutdownSignal.received()) {
        server.stop(); // the logs stay
      }
    }
  }

  /** Ends the sandbox, once, unless it was running before. */
  private synchronized void end() {
    if (ended || !workflow.ours()) {
      return;
    }
    ended = true;
    try {
      if (temporary) {
        workflow.server().discard();
      } else {
        workflow.server().stop();
      }
    } catch (RuntimeException e) {
      // The command's own exit code counts.
      workflow
          .out()
          .println("setkeeper: warning: the sandbox is not cleaned up: " + e.getMessage());
    }
  }
}
