package io.setkeeper.image;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The options of the build.
 *
 * @param work the working directory; it has {@code jars} and {@code bom.json}, and receives the
 *     tarballs
 * @param flags the directory with the JVM flags of each program
 * @param licence the licence of the project
 * @param version the version of the project
 * @param time the modification time of every file, so that the same sources always give the same
 *     layers
 * @param prefix the prefix of the images' names
 * @param tag the tag of the images
 * @param base the base image; empty to use the C library of this machine
 * @param revision the commit of the sources, for the label; empty for no label
 * @param aot whether the programs are trained
 * @param mongod a real mongod that also gets an image; empty for none
 * @param releases more mongods that get an image each, with their release as its tag
 * @param machine the system whose Java runtime and C library the images get
 */
record ImageOptions(
    Path work,
    Path flags,
    Path licence,
    String version,
    Instant time,
    String prefix,
    String tag,
    Optional<String> base,
    Optional<String> revision,
    boolean aot,
    Optional<Path> mongod,
    List<Path> releases,
    Machine machine) {
  /**
   * The prefix of images that are not pushed. The manifests ask for them with the host localhost.
   */
  static final String DEFAULT_PREFIX = "setkeeper";

  /**
   * Reads {@code key=value} arguments.
   *
   * @throws Unbuildable an argument is missing or invalid
   */
  static ImageOptions of(String... arguments) {
    Arguments given = Arguments.of("image", arguments);
    return new ImageOptions(
        Path.of(given.required("work")),
        Path.of(given.required("flags")),
        Path.of(given.required("licence")),
        given.required("version"),
        given.time(),
        given.required("prefix"),
        given.required("tag"),
        given.optional("base"),
        given.optional("revision"),
        given.yes("aot"),
        given.optional("mongod").map(text -> given.absolute("mongod", text)),
        given.optional("releases").stream()
            .flatMap(text -> Arrays.stream(text.split(",", -1)))
            .map(text -> given.absolute("releases", text))
            .toList(),
        new OwnMachine());
  }

  /** Returns the order for the image of one release of MongoDB. It has a directory of its own. */
  ImageOptions forRelease(String release) {
    Path directory = work.resolve("releases").resolve(release);
    return new ImageOptions(
        directory, flags, licence, version, time, prefix, release, base, revision, aot, mongod,
        releases, machine);
  }

  /** Returns the order for the images of a machine. */
  ImageOptions on(Machine other) {
    return new ImageOptions(
        work, flags, licence, version, time, prefix, tag, base, revision, aot, mongod, releases,
        other);
  }

  /** Cross-built images have a directory of their own. */
  private Path output() {
    return machine instanceof OwnMachine ? work : work.resolve(machine.architecture());
  }

  /** Returns the name of an image, as manifests have it. */
  String name(Program program) {
    return "%s/%s:%s".formatted(prefix, program.label(), tag);
  }

  /**
   * Returns the full names of an image. A name without a registry means {@code docker.io}, for
   * Docker and for every kubelet. The default image is also known as {@code localhost/…}, which no
   * node looks up in a public registry. A mongod's is also {@code mongo}, by which Setkeeper
   * recognizes the official image.
   */
  List<String> names(Program program) {
    if (!prefix.equals(DEFAULT_PREFIX)) {
      return List.of(name(program));
    }
    List<String> names =
        new ArrayList<>(List.of("docker.io/" + name(program), "localhost/" + name(program)));
    if (program == Program.MONGOD && base.isEmpty()) {
      names.add("docker.io/%s/mongo:%s".formatted(prefix, tag));
    }
    return List.copyOf(names);
  }

  /** Returns the directory of a program's root file system. */
  Path root(Program program) {
    return output().resolve("root").resolve(program.label());
  }

  /** Returns the path of an image's tarball. */
  Path tarball(Program program) {
    return output().resolve("setkeeper-%s.tar".formatted(program.label()));
  }
}
