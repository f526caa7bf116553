import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

/**
 * A benchmark for what users call, each on a small and on a ten times larger input: the commands,
 * the pages of the web UI, the chart and the JUnit extension.
 *
 * <p>Run it from a built checkout, with the programs of {@code .ci/tools} on the PATH, and the
 * workers up: {@code e2e/cluster enter java -cp 'cli/target/dist/lib/*'
 * tests/benchmarks/Commands.java --mongod PATH [--mongod-image IMAGE] [--seed N] [--inputs
 * INPUT,...]}. Only the inputs {@code sets} and {@code collections} need the cluster.
 */
public final class Commands {
  private Commands() {}

  public static void main(String[] args) throws Exception {
    System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "off");
    long seed = Long.parseLong(Harness.option(args, "--seed", "" + new Random().nextInt(1 << 30)));
    System.err.println("The seed is " + seed);
    Path directory = Files.createTempDirectory("setkeeper-figures-");
    Timings timings = new Timings();
    FileCommands files = new FileCommands(timings, directory, new Random(seed));
    SandboxCommands sandbox = new SandboxCommands(timings, Harness.mongod(args), directory);
    ClusterCommands cluster = new ClusterCommands(timings, args, directory, new Random(seed));
    List<String> wanted =
        List.of(
            Harness.option(args, "--inputs", "manifests,days,members,shards,sets,collections")
                .split(","));
    try (cluster) {
      for (String input : wanted) {
        switch (input) {
          case "manifests" -> timings.onBoth("StatefulSets in manifests", 10, files::manifests);
          case "days" -> timings.onBoth("days of backups", 36, files::backups);
          case "members" -> timings.onBoth("members", 1, sandbox::members);
          case "shards" -> {
            timings.onBoth("shards in manifests", 2, files::shards);
            timings.onBoth("shards", 1, sandbox::shards);
          }
          case "sets" -> timings.onBoth("sets", 5, cluster::sets);
          case "collections" -> timings.onBoth("collections", 300, cluster::collections);
          default -> throw new IllegalArgumentException("there is no input " + input);
        }
      }
    } finally {
      timings.print();
      Harness.delete(directory);
    }
    System.exit(timings.hasFailures() ? 1 : 0);
  }
}
