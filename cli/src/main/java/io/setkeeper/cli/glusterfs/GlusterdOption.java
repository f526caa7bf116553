package io.setkeeper.cli.glusterfs;

import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option {@code --glusterd-socket}. */
final class GlusterdOption {
  @Option(
      names = "--glusterd-socket",
      paramLabel = "FILE",
      description = "The socket of this machine's glusterd, if it is not the default.")
  private Optional<Path> socket = Optional.empty();

  /** The socket, if one was given. */
  Optional<Path> socket() {
    return socket;
  }
}
