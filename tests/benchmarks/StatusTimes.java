import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A benchmark for {@code status} on the {@link ReferenceSet}, and for {@code status -A} on many
 * sets, each beside {@code kubectl get pods}. The commands take turns, and must find every set
 * healthy.
 *
 * <p>Two cores can't run fifty sets, so all but one are {@link SetCopies}. For healthy sets, {@code
 * status -A} reads only the API server, so it does the same work as for running ones.
 *
 * <p>Run it under {@code e2e/cluster enter}, with the workers up and {@code weed} on the PATH. Its
 * options are {@code --runs N} (9), {@code --sets N} (50), {@code --kubectl PATH} and {@code
 * --mongod-image IMAGE}. With {@code --namespace NAME}, it uses the reference set that runs there.
 */
public final class StatusTimes {
  private final String[] args;
  private final String kubectl;
  private final String kubeconfig = "--kubeconfig=" + System.getenv("KUBECONFIG");
  private final StringBuilder table =
      new StringBuilder("\n| | first run | median | ratio to kubectl |\n|---|---|---|---|\n");

  private StatusTimes(String[] args) {
    this.args = args;
    this.kubectl = Harness.option(args, "--kubectl", "kubectl");
  }

  public static void main(String[] args) throws Exception {
    StatusTimes benchmark = new StatusTimes(args);
    Harness harness = new Harness(1000);
    String running = Harness.option(args, "--namespace", "");
    Path directory = Files.createTempDirectory("setkeeper-figures-");
    try (ClusterSet cluster = new ClusterSet(harness, args)) {
      if (!running.isEmpty()) {
        benchmark.measure(cluster.kubernetes(), running);
        return;
      }
      try (S3Bucket bucket = new S3Bucket(directory.resolve("s3"))) {
        cluster.inNamespace(
            "figures-status",
            () -> {
              new ReferenceSet(harness, cluster, directory.resolve("set"))
                  .create(bucket, Harness.option(args, "--mongod-image", "setkeeper/mongod:8.0"));
              benchmark.measure(cluster.kubernetes(), cluster.namespace());
            });
      }
    } finally {
      Harness.delete(directory);
      System.out.print(benchmark.table);
    }
  }

  private void measure(KubernetesClient kubernetes, String namespace) throws Exception {
    String scope = "--namespace=" + namespace;
    Map<String, List<String>> one = new LinkedHashMap<>();
    one.put("`kubectl get pods`", List.of(kubectl, "get", "pods", scope));
    one.put("`status`", List.of("./setkeeper", "status", scope));
    one.put("`status --direct`", List.of("./setkeeper", "status", "--direct", scope));
    compare(one, () -> {});

    int sets = Integer.parseInt(Harness.option(args, "--sets", "50"));
    try (SetCopies copies = new SetCopies(kubernetes, namespace, sets - 1)) {
      copies.create();
      Map<String, List<String>> all = new LinkedHashMap<>();
      all.put("`kubectl get pods -A`", List.of(kubectl, "get", "pods", "-A"));
      all.put("`status -A`, %d sets".formatted(sets), List.of("./setkeeper", "status", "-A"));
      compare(all, copies::renewReports);
      String listing = Command.run("./setkeeper", "status", "-A", kubeconfig);
      if (listing.lines().filter(it -> it.contains(" healthy ")).count() != sets) {
        throw new IllegalStateException("not %d sets:%n%s".formatted(sets, listing));
      }
    }
  }

  /** The first command is the baseline. */
  private void compare(Map<String, List<String>> commands, Harness.Deed beforeRound)
      throws Exception {
    Harness times = new Harness(0);
    Map<String, Double> first = new LinkedHashMap<>();
    for (int run = Integer.parseInt(Harness.option(args, "--runs", "9")); run > 0; run--) {
      beforeRound.run();
      for (var command : commands.entrySet()) {
        String[] words =
            Stream.concat(command.getValue().stream(), Stream.of(kubeconfig))
                .toArray(String[]::new);
        double seconds = Harness.seconds(() -> Command.run(words));
        first.putIfAbsent(command.getKey(), seconds);
        times.note(command.getKey(), seconds);
      }
    }
    double baseline = times.median(commands.keySet().iterator().next()).orElseThrow();
    first.forEach((name, seconds) -> {
      double median = times.median(name).orElseThrow();
      table.append(
          String.format(
              Locale.ROOT,
              "| %s | %.2f s | %.2f s | %.1f |%n",
              name,
              seconds,
              median,
              median / baseline));
    });
  }
}
