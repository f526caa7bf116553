package io.setkeeper.cli;

import java.util.Optional;
import picocli.CommandLine.Option;

/** The option of {@code restore} and {@code at} for a second of another release of MongoDB. */
final class RestoreImageOption {
  @Option(
      names = "--image",
      paramLabel = "IMAGE",
      description =
          "The image of the restored mongods, if the replica set's own is too new for that second.")
  private Optional<String> image = Optional.empty();

  Optional<String> value() {
    return image;
  }
}
