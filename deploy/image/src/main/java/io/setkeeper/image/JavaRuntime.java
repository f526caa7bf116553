package io.setkeeper.image;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/** A Java runtime with only the modules that a program needs, linked by jlink. */
public final class JavaRuntime {
  private JavaRuntime() {}

  /** Links the runtime of a machine into a new folder. */
  static void link(Machine machine, List<String> modules, Path folder) throws IOException {
    Files.createDirectories(folder.resolveSibling("."));
    List<String> arguments = new ArrayList<>(machine.linkOptions());
    arguments.addAll(
        List.of(
            "--add-modules",
            String.join(",", modules),
            "--no-header-files",
            "--no-man-pages",
            "--output",
            folder.toString()));
    var _ = tool("jlink", arguments.toArray(String[]::new));
    try (Stream<Path> programs = Files.list(folder.resolve("bin"))) {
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
            .orElseThrow(
                () ->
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

  /** Creates a runtime with the modules that these jars need. */
  public static void linkFor(List<Path> jars, Path folder) throws IOException {
    linkFor(new OwnMachine(), jars, folder);
    SecurityProviders.dropMissing(folder);
  }

  /** Creates a machine's runtime with the modules that these jars need. */
  static void linkFor(Machine machine, List<Path> jars, Path folder) throws IOException {
    link(machine, List.copyOf(NeededModules.of(jars)), folder);
  }
}
