package io.setkeeper.image;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;

/**
 * The JVM flags of a program: those that the setkeeper command uses in the sandbox, and a few more.
 */
final class Flags {
  /** The flags for every JVM in a container. */
  static final List<String> IN_A_CONTAINER =
      List.of(
          // The data would be a file in /tmp, and the root file system is read-only.
          "-XX:-UsePerfData",
          // A crash of the JVM is reported in the pod's log.
          "-XX:+ErrorFileToStdout");

  private Flags() {}

  /** Returns the flags as separate arguments. */
  static List<String> of(ImageOptions order, Program program) throws IOException {
    return of(Files.readString(order.flags().resolve(program.label())));
  }

  /** Reads the text of a file with flags. */
  static List<String> of(String text) {
    return Stream.concat(
            text.lines()
                .filter(line -> !line.startsWith("#"))
                .flatMap(line -> Stream.of(line.strip().split("\\s+", -1)))
                .filter(flag -> !flag.isEmpty()),
            IN_A_CONTAINER.stream())
        .toList();
  }
}
