import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rows of {@link Commands} for a sandbox. */
record SandboxCommands(Timings timings, String mongod, Path directory) {
  private static final String TEST =
      """
      import io.setkeeper.junit.*;
      import org.junit.platform.engine.discovery.DiscoverySelectors;
      import org.junit.platform.launcher.core.*;
      import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

      @MongoReplicaSet(members = %d, mongod = "%s")
      public class OneTest {
        @org.junit.jupiter.api.Test
        void hasAPrimary(ReplicaSet set) {
          set.primary();
        }

        public static void main(String[] args) {
          var summary = new SummaryGeneratingListener();
          var tests = LauncherDiscoveryRequestBuilder.request();
          tests.selectors(DiscoverySelectors.selectClass(OneTest.class));
          LauncherFactory.create().execute(tests.build(), summary);
          System.exit(summary.getSummary().getTestsSucceededCount() == 1 ? 0 : 1);
        }
      }
      """;

  void members(int members) throws Exception {
    againstBareMongods(members);
    timings.add("A JUnit test with `@MongoReplicaSet`", () -> junit(members));
    try (Sandbox sandbox = new Sandbox("commands")) {
      String state = up(sandbox, "--replicas=" + members);
      time(
          state,
          "status",
          "explain",
          "history",
          "advise",
          "uri",
          "kubeconfig",
          "logs mongo-0 -c mongo");
      try (Pages pages = new Pages(timings, state)) {
        pages.list();
        pages.detail("set", "default", "mongo");
      }
      once("delete pod/mongo-0", state);
      once("down --volumes", state);
    }
  }

  /** Each shard has one member. */
  void shards(int shards) throws Exception {
    againstBareMongods(shards + 1);
    try (Sandbox sandbox = new Sandbox("commands")) {
      String state = up(sandbox, "--replicas=1", "--shards=" + shards);
      time(state, "status", "explain", "history", "advise", "uri");
      try (Pages pages = new Pages(timings, state)) {
        pages.detail("cluster", "default", "mongo");
      }
      once("down --volumes", state);
    }
  }

  private void againstBareMongods(int count) throws Exception {
    timings.against("As many bare mongods", Harness.seconds(() -> BareSet.run(mongod, count)));
  }

  /** Starts the sandbox, makes kubectl the baseline, and returns the option for its state. */
  private String up(Sandbox sandbox, String... options) throws Exception {
    String state = "--state=" + sandbox.kubeconfig().getParent();
    String up = "./setkeeper up --detach --timeout=5m --mongod=%s %s".formatted(mongod, state);
    timings.add("`up`", () -> Timings.once(Timings.command(up, options)));
    var pods = Timings.command("kubectl get pods --kubeconfig=" + sandbox.kubeconfig());
    timings.against("`kubectl get pods`", Timings.median(pods).seconds());
    return state;
  }

  private void time(String state, String... lines) {
    for (String line : lines) {
      timings.add(name(line), () -> Timings.median(Timings.command("./setkeeper " + line, state)));
    }
  }

  private void once(String line, String state) {
    timings.add(name(line), () -> Timings.once(Timings.command("./setkeeper " + line, state)));
  }

  private static String name(String line) {
    return "`" + line.split(" ")[0] + "`";
  }

  /** Those that {@code mvn verify} has downloaded. */
  private static String junitJars() throws IOException {
    String version =
        Files.readString(Path.of("pom.xml")).replaceFirst("(?s).*<version.junit>(.*?)<.*", "$1");
    String repository = System.getProperty("user.home") + "/.m2/repository/org/";
    return Stream.of(
            "jupiter-api",
            "jupiter-engine",
            "platform-commons",
            "platform-engine",
            "platform-launcher")
        .map(it -> "%sjunit/%s/junit-%s/%s/*".formatted(repository, it.split("-")[0], it, version))
        .collect(Collectors.joining(":", "", ":" + repository + "opentest4j/opentest4j/1.3.0/*"));
  }

  /** The first run unpacks the extension's program, and does not count. */
  private Timings.Use junit(int members) throws Exception {
    Path classes = Files.createTempDirectory(directory, "junit");
    Path source =
        Files.writeString(classes.resolve("OneTest.java"), TEST.formatted(members, mongod));
    String path = String.join(":", classes.toString(), "sandbox/junit/target/*", junitJars());
    Command.run("javac", "-cp", path, source.toString());
    List<String> test = List.of("java", "-cp", path, "OneTest");
    if (members == 1) {
      var _ = Timings.once(test);
    }
    return Timings.once(test);
  }
}
