package io.setkeeper.cli;

import io.setkeeper.server.Dist;
import java.io.PrintWriter;
import picocli.CommandLine.Command;

/** {@code setkeeper version}. */
@Command(name = "version", description = "Prints the version.")
final class VersionVerb implements Runnable {
  private final PrintWriter out;

  VersionVerb(PrintWriter out) {
    this.out = out;
  }

  @Override
  public void run() {
    out.println("setkeeper " + Dist.ofProcess().version());
  }
}
