package io.setkeeper.cli.glusterfs;

import io.setkeeper.remote.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option {@code --key-file}. */
final class KeyOption {
  @Option(
      names = "--key-file",
      paramLabel = "FILE",
      description =
          "The file with the key of the service. The StorageClass has the same text as its"
              + " restuserkey or in its Secret, and restuser: admin.")
  private Optional<Path> file = Optional.empty();

  /** The key, if a file was given. */
  Optional<String> key() {
    return file.map(KeyOption::read);
  }

  private static String read(Path file) {
    String key;
    try {
      key = Files.readString(file).strip();
    } catch (IOException e) {
      throw new Refusal(
          "The key file %s can't be read".formatted(file), "Name another: --key-file FILE");
    }
    if (key.isEmpty()) {
      throw new Refusal(
          "The key file %s is empty".formatted(file),
          "Write a key into it: openssl rand -hex 32 > " + file);
    }
    return key;
  }
}
