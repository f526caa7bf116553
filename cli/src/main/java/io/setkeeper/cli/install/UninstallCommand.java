package io.setkeeper.cli.install;

import io.setkeeper.cli.option.Streams;
import io.setkeeper.remote.Environment;
import io.setkeeper.server.Installation;
import io.setkeeper.server.StateDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code setkeeper uninstall}. */
@Command(
    name = "uninstall",
    description = "Removes the installed CLI. Sandboxes and downloads are kept.")
public final class UninstallCommand implements Runnable {
  @Mixin private Streams streams = new Streams();
  @Mixin private InstallCommand.PrefixOption prefix = new InstallCommand.PrefixOption();

  @Override
  public void run() {
    Installation installation = prefix.installation();
    installation.remove();
    Environment environment = streams.environment();
    streams
        .out()
        .printf(
            "setkeeper is removed from %s. Its data is kept: sandboxes in %s, downloads in %s%n",
            installation.prefix(), StateDirectory.usual(environment), environment.cacheHome());
  }
}
