package io.setkeeper.cli.glusterfs;

import io.setkeeper.remote.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options for access to the volume service and to glusterd. */
final class ServiceAccessOptions {
  @Option(
      names = "--key-file",
      paramLabel = "FILE",
      description =
          "The file with the key of the service. The StorageClass has the same text as its"
              + " restuserkey or in its Secret, and restuser: admin.")
  private Optional<Path> file = Optional.empty();

  @Option(
      names = "--glusterd-socket",
      paramLabel = "FILE",
      description = "The socket of this machine's glusterd, if it is not the default.")
  private Optional<Path> socket = Optional.empty();

  /** The key, if a file was given. */
  Optional<String> key() {
    return file.map(ServiceAccessOptions::read);
  }

  private static String read(Path file) {
    String key;
    try {
      key = Files.readString(file).strip();
    } catch (IOException e) {
      throw new CommandException(
          "The key file %s can't be read".formatted(file), "Name another: --key-file FILE");
    }
    if (key.isEmpty()) {
      throw new CommandException(
          "The key file %s is empty".formatted(file),
          "Write a key into it: openssl rand -hex 32 > " + file);
    }
    return key;
  }

  /** The socket, if one was given. */
  Optional<Path> socket() {
    return socket;
  }
}
