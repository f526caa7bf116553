package io.setkeeper.release;

import io.setkeeper.image.Arguments;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The options of the build.
 *
 * @param checkout the sources; {@code cli/target/dist} there has the built program
 * @param work the working directory, in which the release is laid out
 * @param version the version of the project
 * @param time the modification time of every file, so that the same sources always give the same
 *     archive
 * @param url the directory from which users will download the archives
 * @param archives whether to pack the release, or only lay it out in a directory
 * @param aot whether this machine's runtime gets class caches
 * @param registry the registry and path of the release's images; empty if they are not published
 * @param jdks JDKs for other platforms; the first one for each platform is used
 * @param output the directory for the archives and packages
 */
record ReleaseOptions(
    Path checkout,
    Path work,
    String version,
    Instant time,
    String url,
    boolean archives,
    boolean aot,
    Optional<String> registry,
    List<Path> jdks,
    Path output) {
  /** Reads {@code key=value} arguments. */
  static ReleaseOptions of(String... arguments) {
    Arguments given = Arguments.of("release", arguments);
    return new ReleaseOptions(
        Path.of(given.required("checkout")).normalize(),
        Path.of(given.required("work")),
        given.required("version"),
        given.time(),
        given.required("url").replaceFirst("/+$", ""),
        given.yes("archives"),
        given.yes("aot"),
        given.optional("registry"),
        given.paths("jdks"),
        Path.of(given.required("output")));
  }

  /** The file name of an archive, without its ending. */
  String name() {
    return "setkeeper-" + version;
  }
}
