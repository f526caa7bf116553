package io.setkeeper.image;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Provider;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A Java runtime with only the modules that a program needs, linked by jlink. */
public final class JavaRuntime {
  private JavaRuntime() {}

  /** Links the runtime of a machine into a new directory. */
  static void link(Machine machine, List<String> modules, Path directory) throws IOException {
    link(machine.linkOptions(), modules, directory);
  }

  private static void link(List<String> options, List<String> modules, Path directory)
      throws IOException {
    Files.createDirectories(directory.resolveSibling("."));
    List<String> arguments = new ArrayList<>(options);
    arguments.addAll(
        List.of(
            "--add-modules",
            String.join(",", modules),
            "--no-header-files",
            "--no-man-pages",
            "--output",
            directory.toString()));
    var _ = tool("jlink", arguments.toArray(String[]::new));
    try (Stream<Path> programs = Files.list(directory.resolve("bin"))) {
      for (Path program : programs.filter(path -> !path.endsWith("java")).toList()) {
        Files.delete(program);
      }
    }
  }

  /**
   * Runs a tool of this JDK.
   *
   * @return its output
   * @throws Unbuildable the JDK does not have the tool, or it failed
   */
  static String tool(String name, String... arguments) {
    ToolProvider tool =
        ToolProvider.findFirst(name)
            .orElseThrow(() ->
                new Unbuildable(
                    "This JDK has no %s: %s. Use a full JDK 25, such as Temurin's"
                        .formatted(name, System.getProperty("java.home"))));
    StringWriter said = new StringWriter();
    PrintWriter writer = new PrintWriter(said, true);
    int code = tool.run(writer, writer, arguments);
    if (code != 0) {
      throw new Unbuildable("%s exited with code %d:%n%s".formatted(name, code, said));
    }
    return said.toString();
  }

  /** Creates a runtime for the CLI from the JDK that runs the build. */
  public static void linkOwn(Set<String> modules, Path directory) throws IOException {
    link(new OwnMachine(), List.copyOf(modules), directory);
    SecurityProviders.dropMissing(directory);
  }

  /** Creates a runtime for the CLI on another platform. */
  public static void linkForeign(ForeignJdk jdk, Set<String> modules, Path directory)
      throws IOException {
    link(ForeignJdk.linkOptions(jdk.home()), List.copyOf(modules), directory);
    SecurityProviders.dropMissing(directory);
  }

  /** Creates a machine's runtime with the modules that these jars need. */
  static void linkFor(Machine machine, List<Path> jars, Path directory) throws IOException {
    link(machine, List.copyOf(NeededModules.of(jars)), directory);
  }

  /** The JDK modules that jars need, as jdeps finds them. */
  public static final class NeededModules {
    /** Only needed when Micrometer reads Log4j's configuration. */
    private static final Set<String> LEFT_OUT = Set.of("java.desktop");

    private NeededModules() {}

    /** Returns the modules that all these jars need together. */
    public static Set<String> of(List<Path> jars) throws IOException {
      List<String> arguments =
          new ArrayList<>(
              List.of(
                  "--multi-release",
                  "25",
                  "--ignore-missing-deps",
                  "--print-module-deps",
                  "--class-path",
                  joined(jars)));
      for (Path jar : jars) {
        if (!isModule(jar) && !isModelOfKubernetes(jar)) {
          arguments.add(jar.toString());
        }
      }
      String said = JavaRuntime.tool("jdeps", arguments.toArray(String[]::new));
      Set<String> needed = new TreeSet<>(List.of(said.strip().split(",", -1)));
      needed.removeAll(LEFT_OUT);
      return needed;
    }

    /**
     * Returns whether a jar is a module. For a module, jdeps would require all optional modules
     * too.
     */
    private static boolean isModule(Path jar) throws IOException {
      try (JarFile file = new JarFile(jar.toFile())) {
        return file.stream().anyMatch(entry -> entry.getName().endsWith("module-info.class"));
      }
    }

    /**
     * Returns whether a jar is one of twenty with plain data. jdeps finds what is used of them
     * through the jars that use it.
     */
    private static boolean isModelOfKubernetes(Path jar) {
      return jar.getFileName().toString().matches("kubernetes-model-(?!co).*");
    }

    private static String joined(List<Path> paths) {
      return paths.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
  }

  /**
   * The list of a runtime's security providers. jlink keeps those whose modules it has left out.
   * Java then searches the class path for them, and verifies and starts all of Bouncy Castle on its
   * way.
   */
  static final class SecurityProviders {

    private static final Pattern ENTRY = Pattern.compile("security\\.provider\\.[0-9]+=(.*)");

    /** Removes the missing providers from a runtime, as far as this JDK knows them. */
    static void dropMissing(Path runtime) throws IOException {
      List<String> modules =
          Files.readAllLines(runtime.resolve("release")).stream()
              .filter(line -> line.startsWith("MODULES="))
              .flatMap(Pattern.compile("[\" ]")::splitAsStream)
              .toList();
      Path file = runtime.resolve("conf/security/java.security");
      List<String> lines = new ArrayList<>();
      int kept = 0;
      for (String line : Files.readAllLines(file)) {
        Matcher entry = ENTRY.matcher(line);
        if (!entry.matches()) {
          lines.add(line);
        } else if (!isMissing(entry.group(1), modules)) {
          kept++; // Java reads the list up to the first gap
          lines.add("security.provider.%d=%s".formatted(kept, entry.group(1)));
        }
      }
      Files.write(file, lines);
    }

    private static boolean isMissing(String name, List<String> modules) {
      Provider provider = Security.getProvider(name);
      return provider != null && !modules.contains(provider.getClass().getModule().getName());
    }
  }
}
