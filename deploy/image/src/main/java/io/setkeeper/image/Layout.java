package io.setkeeper.image;

import java.nio.file.Path;
import java.util.List;

/** The paths in an image. They are absolute there; {@link #in} finds them in a directory. */
final class Layout {
  static final String HOME = "/opt/setkeeper";

  /** The Java runtime. */
  static final String JAVA = HOME + "/java";

  /** The jars. */
  static final String LIB = HOME + "/lib";

  /** The JVM's flags, a file that {@code java} reads. */
  static final String FLAGS = HOME + "/jvm";

  /** The cache of the training run, in its own layer. */
  static final String CACHE = HOME + "/aot/cache";

  /** The list of the image's contents. */
  static final String SBOM = HOME + "/sbom.cdx.json";

  /** The program restic, with its libraries in a directory {@code lib}. */
  static final String RESTIC = HOME + "/restic";

  /** The name of restic's loader in that directory, whatever it is called on this machine. */
  static final String LOADER = "loader";

  /** The launcher that starts the stand-in under the name mongod. */
  static final String MONGOD = "/opt/mongod";

  private Layout() {}

  /** Returns a path of the image in the directory that holds its root file system. */
  static Path in(Path root, String path) {
    return root.resolve(path.substring(1));
  }

  /**
   * Returns the command that starts the program, in an image or in a directory (for the training).
   */
  static List<String> command(String root, List<String> more, String jar) {
    List<String> command = new java.util.ArrayList<>();
    command.add(root + JAVA + "/bin/java");
    command.add("@" + root + FLAGS);
    command.addAll(more);
    command.addAll(List.of("-jar", root + LIB + "/" + jar));
    return List.copyOf(command);
  }
}
