package io.setkeeper.e2e;

import io.setkeeper.fixture.Target;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Consecutive major releases of MongoDB that the cluster can run.
 *
 * @param images their images, with the release as the tag, from the oldest on
 * @param options the options that {@code upgrade} needs to reach the last one
 */
record Releases(List<String> images, List<String> options) {
  /**
   * Returns those of the target. A sandbox runs programs of this machine: it learns the former one
   * here, and the next one from {@code upgrade --mongod}.
   */
  static Releases of(Target target) throws IOException {
    Optional<Path> sandbox = target.sandbox();
    if (sandbox.isEmpty()) {
      return new Releases(target.releaseImages(), List.of());
    }
    Path former = Need.FORMER_MONGOD.program();
    Path next = Need.MONGOD.program();
    Files.writeString(
        sandbox.get().resolve("releases"),
        version(former) + "=" + former + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
    return new Releases(
        Stream.of(former, next)
            .map(program -> "mongo:" + version(program).replaceFirst("\\.\\d+$", ""))
            .toList(),
        List.of("--mongod", next.toString()));
  }

  /** Returns the version of a mongod, such as 8.0.10. */
  static String version(Path program) {
    return Run.ok(List.of(program.toString(), "--version"))
        .replaceFirst("(?s).*?db version v([0-9.]+).*", "$1");
  }

  /** Returns their names, such as 8.0. */
  List<String> names() {
    return images.stream().map(image -> image.replaceFirst(".*:", "")).toList();
  }

  /** Returns the words of an upgrade to one of them. */
  String[] upgradeTo(String name) {
    return Stream.concat(Stream.of("upgrade", "--to", name), options.stream())
        .toArray(String[]::new);
  }
}
