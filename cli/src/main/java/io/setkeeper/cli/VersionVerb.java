package io.setkeeper.cli;

import io.setkeeper.server.Dist;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code setkeeper version}. */
@Command(name = "version", description = "Prints the version.", mixinStandardHelpOptions = true)
final class VersionVerb implements Runnable {
  @Mixin private Streams streams = new Streams();

  @Override
  public void run() {
    streams.println("setkeeper " + Dist.ofProcess().version());
  }
}
