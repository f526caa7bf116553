package io.setkeeper.server;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * The built distribution: a directory with every jar in {@code lib/}, each program's JVM flags in
 * {@code jvm/}, the programs' caches in {@code aot/}, and {@code examples/}.
 *
 * @param root the directory
 * @param training the directory where the programs record what they load, while a cache is created;
 *     otherwise empty
 */
public record Dist(Path root, Optional<Path> training) {
  /** A program. Each one runs in its own JVM. */
  public enum Program {
    CLI("setkeeper-cli"),
    /** The CLI for its help. A JVM loads its whole cache at the start, so this one is small. */
    HELP("setkeeper-cli"),
    SERVER("setkeeper-cli"),
    KEEPER("setkeeper-keeper"),
    STANDIN("setkeeper-standin"),
    BACKUP("setkeeper-backup");

    /**
     * Those with a cache. A backup process does not start often, and sidecars share the server's
     * JVM.
     */
    public static final List<Program> CACHED = List.of(CLI, HELP, SERVER, STANDIN);

    private final String jar;

    Program(String jar) {
      this.jar = jar;
    }

    /** Whether a process runs this program's jar, of whichever build. */
    boolean runsIn(ProcessHandle process) {
      return process
          .info()
          .commandLine()
          .filter(it -> it.contains("/lib/" + jar + "-"))
          .isPresent();
    }

    /** The program's name in the directories {@code jvm} and {@code aot}. */
    public String label() {
      return name().toLowerCase(java.util.Locale.ROOT);
    }
  }

  /** The distribution that this process runs from, or that another program has loaded. */
  public static Dist ofProcess() {
    if (Dist.class.getClassLoader() instanceof URLClassLoader embedding) {
      return of(Path.of(URI.create(embedding.getURLs()[0].toString())).toString());
    }
    return of(System.getProperty("java.class.path", ""));
  }

  /**
   * The distribution that a class path belongs to. The class path is where the JVM found the code
   * now. A class that comes from a cache names the directory in which the cache was made, and the
   * distribution may have been moved or copied since.
   */
  static Dist of(String classPath) {
    Path jar = Path.of(classPath.split(File.pathSeparator, 2)[0]).toAbsolutePath().normalize();
    Path lib = jar.getParent();
    if (lib == null || lib.getParent() == null || !Files.isRegularFile(lib.resolve("../version"))) {
      throw new IllegalStateException("not run from a built distribution but from " + classPath);
    }
    return new Dist(lib.getParent(), Optional.empty());
  }

  /** The same distribution, whose programs record what they load. */
  public Dist trainingTo(Path directory) {
    return new Dist(root, Optional.of(directory));
  }

  /** The version of the build. */
  public String version() {
    return read("version");
  }

  /**
   * The sidecar's image of this build. Only a published release has the file {@code registry}.
   * Without a host, a node would ask Docker Hub, where anybody may own the name.
   */
  public String sidecarImage() {
    String registry =
        Files.exists(root.resolve("registry")) ? read("registry") : "localhost/setkeeper";
    return registry + "/keeper:" + version();
  }

  private String read(String file) {
    try {
      return Files.readString(root.resolve(file)).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The example manifests, which {@code up} uses by default. */
  public Path examples() {
    return root.resolve("examples/mongo");
  }

  /** A program's jar. */
  public Path jar(Program program) {
    return root.resolve("lib").resolve(program.jar + "-" + version() + ".jar");
  }

  /**
   * Deletes the jars of an earlier build from {@code lib}: those that the command does not use.
   * Every program's jar is among those that it uses.
   */
  public void deleteOldJars() throws IOException {
    Path own = jar(Program.CLI);
    Set<String> used = new HashSet<>(Set.of(own.getFileName().toString()));
    try (JarFile file = new JarFile(own.toFile())) {
      String path = file.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      used.addAll(List.of(path.strip().split("\\s+", -1)));
    }
    try (Stream<Path> jars = Files.list(root.resolve("lib"))) {
      for (Path jar : jars.filter(it -> !used.contains(it.getFileName().toString())).toList()) {
        Files.delete(jar);
      }
    }
  }

  /** A program's cache of loaded and linked classes. It need not exist. */
  public Path cache(Program program) {
    return root.resolve("aot").resolve(program.label() + ".aot");
  }

  /** The command that starts a program. Arguments can be appended. */
  public List<String> command(Program program) {
    List<String> command = new ArrayList<>(List.of(java(), flags(program)));
    training.ifPresentOrElse(
        directory -> {
          command.add("-XX:AOTMode=record");
          command.add("-XX:AOTConfiguration=" + directory.resolve(program.label() + ".aotconf"));
        },
        () -> {
          if (Files.exists(cache(program))) {
            command.add("-XX:AOTCache=" + cache(program));
          }
        });
    command.addAll(List.of("-jar", jar(program).toString()));
    return List.copyOf(command);
  }

  /** The argument that names the file with a program's JVM flags. */
  public String flags(Program program) {
    return "@"
        + root.resolve("jvm").resolve((program == Program.HELP ? Program.CLI : program).label());
  }

  /** The {@code java} binary that runs this process. */
  public static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }
}
