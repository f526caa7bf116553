import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A benchmark for what a test run and a look at a set cost. Each figure stands beside its limit:
 * {@link BareSet}. {@link Commands} measures all other commands.
 *
 * <p>Run it from a built checkout: {@code java -cp 'cli/target/dist/lib/*'
 * tests/benchmarks/StartAndStatus.java --mongod PATH}. Further options:
 *
 * <ul>
 *   <li>{@code --runs N}: the number of rounds, 5 by default. In each, all columns take turns. One
 *       more round comes first, and does not count.
 *   <li>{@code --before CHECKOUT}: adds a column for another built checkout.
 *   <li>{@code --memory-server DIRECTORY}: adds one for npm's {@code mongodb-memory-server-core},
 *       which is installed in that directory. It runs the same mongod.
 * </ul>
 */
public final class StartAndStatus {
  private static final String OURS = "Setkeeper";
  private static final String LIMIT = "the limit";
  private static final String MEMORY_SERVER = "mongodb-memory-server";

  private static final String ONE = "`up --replicas 1 -- true`";
  private static final String THREE = "`up -- true`, three members";
  private static final String DOWN = "`down --volumes`";
  private static final String STATUS = "`status` in the sandbox";

  private static final String MEMORY_SERVER_SCRIPT =
      """
      const [folder, systemBinary, count] = process.argv.slice(1);
      process.env.MONGOMS_RUNTIME_DOWNLOAD = 'false';
      const { MongoMemoryReplSet } = require(folder + '/node_modules/mongodb-memory-server-core');
      MongoMemoryReplSet
        .create({ binary: { systemBinary }, replSet: { count: Number(count), storageEngine: 'wiredTiger' } })
        .then(set => set.stop());
      """;

  private final String[] args;
  private final Map<String, String> launchers = new LinkedHashMap<>();
  private final Map<String, Harness> columns = new LinkedHashMap<>();

  private StartAndStatus(String[] args) {
    this.args = args;
    if (!option("--before").isEmpty()) {
      launchers.put("before", option("--before") + "/setkeeper");
    }
    launchers.put(OURS, "./setkeeper");
  }

  public static void main(String[] args) throws Exception {
    System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "off");
    if (!Harness.mongod(args).contains("/")) {
      throw new IllegalArgumentException("name the program that all columns run: --mongod PATH");
    }
    new StartAndStatus(args).round();
    StartAndStatus counted = new StartAndStatus(args);
    for (int run = Integer.parseInt(Harness.option(args, "--runs", "5")); run > 0; run--) {
      counted.round();
    }
    counted.print();
  }

  private void round() throws Exception {

    start(ONE, 1);
    start(THREE, 3);
    for (var launcher : launchers.entrySet()) {
      runningSandbox(launcher.getKey(), launcher.getValue());
    }
  }

  private void start(String row, int members) throws Exception {
    String mongod = option("--mongod");
    for (var it : launchers.entrySet()) {
      time(
          row,
          it.getKey(),
          it.getValue(),
          "up",
          "--mongod=" + mongod,
          "--replicas=" + members,
          "--",
          "true");
    }
    column(LIMIT).note(row, Harness.seconds(() -> BareSet.run(mongod, members)));
    if (!option("--memory-server").isEmpty()) {
      String directory = Path.of(option("--memory-server")).toAbsolutePath().toString();
      time(row, MEMORY_SERVER, "node", "-e", MEMORY_SERVER_SCRIPT, directory, mongod, "" + members);
    }
  }

  private void runningSandbox(String column, String launcher) throws Exception {
    try (Sandbox sandbox = new Sandbox("start")) {
      String state = "--state=" + sandbox.kubeconfig().getParent();
      Command.run(launcher, "up", "--detach", "--mongod=" + option("--mongod"), state);
      Command.run(launcher, "status", state); // meanwhile the new set comes to rest
      time(STATUS, column, launcher, "status", state);
      time(DOWN, column, launcher, "down", "--volumes", state);
    }
  }

  private void time(String row, String column, String... command) throws Exception {
    column(column).note(row, Harness.seconds(() -> Command.run(command)));
  }

  private Harness column(String name) {
    System.err.print(name + ":");
    return columns.computeIfAbsent(name, _ -> new Harness(0));
  }

  private String option(String name) {
    return Harness.option(args, name, "");
  }

  /** A row without a limit of its own is compared with the bare set of one member. */
  private void print() {
    System.out.printf(
        "%n| median (ratio to the limit) | %s |%n|---%s|%n",
        String.join(" | ", columns.keySet()), "|---".repeat(columns.size()));
    Harness limits = columns.get(LIMIT);
    for (String row : List.of(ONE, THREE, DOWN, STATUS)) {
      double limit = limits.median(row).or(() -> limits.median(ONE)).orElseThrow();
      List<String> cells =
          columns.values().stream()
              .map(column -> column.median(row).map(it -> cell(it, limit)).orElse(""))
              .toList();
      System.out.printf("| %s | %s |%n", row, String.join(" | ", cells));
    }
  }

  private static String cell(double seconds, double limit) {
    return String.format(Locale.ROOT, "%.2f s (%.1f)", seconds, seconds / limit);
  }
}
