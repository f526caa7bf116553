import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/**
 * Runs Error Prone on all modules of a finished build: {@code Analyze.java OPTIONS}, run by {@code
 * .ci/check}. One JVM loads Error Prone once, while Maven would load it twice for each module. If
 * {@code SETKEEPER_MODULES} names modules, it skips the others.
 */
class Analyze {
  private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
  private static final Pattern RELEASE = Pattern.compile("<maven.compiler.release>(\\d+)");

  public static void main(String[] args) throws IOException {
    boolean passed = true;
    for (String name : modules()) {
      Path module = Path.of(name);
      passed &= analyze(module, module.resolve("src/main/java"), args[0]);
      passed &= analyze(module, module.resolve("src/test/java"), args[0]);
    }
    System.exit(passed ? 0 : 1);
  }

  private static List<String> modules() throws IOException {
    String named = System.getenv().getOrDefault("SETKEEPER_MODULES", "");
    if (!named.isEmpty()) {
      return List.of(named.split(" ", -1));
    }
    String pom = Files.readString(Path.of("pom.xml"));
    return MODULE.matcher(pom).results().map(match -> match.group(1)).toList();
  }

  private static boolean analyze(Path module, Path directory, String options) throws IOException {
    if (!Files.isDirectory(directory)) {
      return true;
    }
    List<String> sources;
    try (var files = Files.walk(directory)) {
      sources = files.map(Path::toString).filter(name -> name.endsWith(".java")).sorted().toList();
    }
    System.out.printf("%s: %d files%n", directory, sources.size());
    String classPath =
        module.resolve("target/classes")
            + File.pathSeparator
            + Files.readString(module.resolve("target/class-path")).strip();
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "--class-path=" + classPath,
                "-d",
                "target/analyzed-classes",
                // Error Prone looks for NullAway only on this path.
                "--processor-path=" + System.getProperty("java.class.path"),
                "-proc:none",
                "-Werror",
                "-XDcompilePolicy=simple",
                "--should-stop=ifError=FLOW",
                "-XDaddTypeAnnotationsToSymbol=true",
                "-Xplugin:ErrorProne " + options));
    var release = RELEASE.matcher(Files.readString(module.resolve("pom.xml")));
    if (release.find()) {
      arguments.add("--release=" + release.group(1));
    }
    arguments.addAll(sources);
    var javac = ToolProvider.getSystemJavaCompiler();
    return javac.run(null, null, null, arguments.toArray(String[]::new)) == 0;
  }
}
