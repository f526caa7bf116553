package io.setkeeper.cli.sandbox;

import io.setkeeper.cli.option.StateOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.server.SandboxDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper down}. */
@Command(
    name = "down",
    description = "Stops the sandbox. Its volumes and objects are kept for the next up.")
public final class DownCommand implements Runnable {
  @Mixin private Streams streams = new Streams();
  @Mixin private StateOption state = new StateOption();

  @Option(
      names = "--volumes",
      description = "Also deletes the volumes and all other data of the sandbox.")
  private boolean volumes;

  @Option(
      names = "--force",
      description =
          "With --volumes, deletes the data even if the last writes could not be backed up. Also stops members that have the votes of a joined replica set.")
  private boolean force;

  @Override
  public void run() {
    streams.println(SandboxDirectory.shutDown(state.directory(), volumes, force));
  }
}
