import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A benchmark for {@code advise} on the {@link ReferenceSet} with growing logs, beside {@code
 * kubectl logs} for the same containers. The logs grow by a {@link LogSample}, which is written to
 * the standard output of each mongod. With only that sample, {@code advise} shows its startup time.
 *
 * <p>Run it under {@code e2e/cluster enter}, with the workers up and {@code weed} on the PATH. Its
 * options are {@code --runs N} (3), {@code --megabytes N,N} for the sizes of all three logs
 * together (10,100), and {@code --mongod-image IMAGE}.
 */
public final class AdviseTimes {
  private static final String KUBECTL = "kubectl logs (s)";
  private static final String ADVISE = "advise (s)";
  private static final String MEMORY = "peak memory of advise (MiB)";

  private final Figures figures;
  private final List<String> kubectl;
  private final List<String> advise;
  private final Path output;
  private final int runs;
  private double startup;
  private long slowOperations;

  /**
   * @param scope the options with which both commands find the set
   */
  AdviseTimes(Figures figures, List<String> scope, Path output, int runs) {
    this.figures = figures;
    this.output = output;
    this.runs = runs;
    kubectl =
        new ArrayList<>(
            List.of("kubectl", "logs", "--selector=" + ReferenceSet.PODS, "-c=mongo", "--tail=-1"));
    kubectl.addAll(scope);
    advise = new ArrayList<>(List.of("./setkeeper", "advise", "--since=1h", "--output=json"));
    advise.addAll(scope);
  }

  public static void main(String[] args) throws Exception {
    int runs = Integer.parseInt(Harness.option(args, "--runs", "3"));
    List<Integer> sizes =
        List.of(Harness.option(args, "--megabytes", "10,100").split(",")).stream()
            .map(Integer::valueOf)
            .toList();
    Harness harness = new Harness(1000);
    Figures figures = new Figures();
    Path directory = Files.createTempDirectory("setkeeper-figures-");
    try (ClusterSet cluster = new ClusterSet(harness, args);
        S3Bucket bucket = new S3Bucket(directory.resolve("s3"))) {
      requireLargeLogs(cluster.kubernetes());
      ReferenceSet set = new ReferenceSet(harness, cluster, directory.resolve("set"));
      cluster.inNamespace(
          "figures-advise",
          () -> {
            set.create(bucket, Harness.option(args, "--mongod-image", "setkeeper/mongod:8.0"));
            set.suspendMaintenance();
            List<String> scope =
                List.of(
                    "--namespace=" + cluster.namespace(),
                    "--kubeconfig=" + System.getenv("KUBECONFIG"));
            new AdviseTimes(figures, scope, directory.resolve("output"), runs)
                .measure(sample(set), outputsOfMongods(cluster), sizes);
            figures.print();
          });
    } finally {
      Harness.delete(directory);
    }
    System.exit(figures.hasFailures() ? 1 : 0);
  }

  private static void requireLargeLogs(KubernetesClient kubernetes) {
    String config = kubernetes.raw("/api/v1/nodes/node-a/proxy/configz");
    if (config == null || config.contains("\"containerLogMaxSize\":\"10Mi\"")) {
      throw new IllegalStateException(
          "the workers are down, or rotate logs at 10Mi: run e2e/cluster workers down, and"
              + " e2e/cluster workers up from this checkout");
    }
  }

  private static LogSample sample(ReferenceSet set) throws Exception {
    String pod = set.awaitHealthy().path("primary").asString();
    Path secret = set.mountSecret();
    try (MongoClient primary = set.connectAsMember(pod)) {
      LogSample.provoke(
          primary,
          () -> MongoClients.create(FailoverSettings.from(secret).applicationName("shop").build()));
    }
    return LogSample.of(
        Command.run("kubectl", "logs", pod, "-c=mongo", "-n=" + set.cluster().namespace()));
  }

  private static List<Path> outputsOfMongods(ClusterSet cluster) throws Exception {
    List<Path> outputs = new ArrayList<>();
    for (int ordinal = 0; ordinal < 3; ordinal++) {
      long mongod =
          cluster.processes("mongo-" + ordinal, "mongo").stream()
              .flatMap(id -> ProcessHandle.of(id).stream())
              .filter(it -> it.info().command().orElse("").endsWith("/mongod"))
              .findFirst()
              .orElseThrow()
              .pid();
      outputs.add(Path.of("/proc/" + mongod + "/fd/1"));
    }
    return outputs;
  }

  void measure(LogSample sample, List<Path> logs, List<Integer> sizes) {
    figures.column("nearly no logs");
    figures.part("median", () -> startup = compare().median(ADVISE).orElseThrow());
    for (int megabytes : sizes) {
      figures.column(megabytes + " MB");
      figures.part(
          "median",
          () -> {
            grow(sample, logs, megabytes * 1_000_000L);
            Harness times = compare();
            double ours = times.median(ADVISE).orElseThrow();
            double theirs = times.median(KUBECTL).orElseThrow();
            figures.note("(advise - startup) ÷ kubectl logs", (ours - startup) / theirs);
            figures.note("advise ÷ (kubectl logs + startup)", ours / (theirs + startup));
          });
    }
  }

  private void grow(LogSample sample, List<Path> logs, long bytes) throws Exception {
    long missing = bytes - size();
    for (Path log : logs) {
      try (OutputStream out = Files.newOutputStream(log, StandardOpenOption.APPEND)) {
        slowOperations += sample.write(out, missing / logs.size());
      }
    }
    new Harness(1000)
        .await(
            "logs of " + bytes + " bytes",
            Duration.ofSeconds(30),
            () -> size() >= bytes - logs.size());
  }

  private long size() throws Exception {
    run(kubectl, Redirect.to(output.toFile()));
    return Files.size(output);
  }

  /** The commands take turns. */
  private Harness compare() throws Exception {
    figures.note("logs (MB)", size() / 1e6);
    Harness times = new Harness(0);
    for (int run = 0; run < runs; run++) {
      times.note(KUBECTL, Harness.seconds(() -> run(kubectl, Redirect.DISCARD)));
      times.note(
          ADVISE,
          Harness.seconds(() -> times.note(MEMORY, run(advise, Redirect.to(output.toFile())))));
    }
    for (String figure : List.of(KUBECTL, ADVISE, MEMORY)) {
      figures.note(figure, times.median(figure).orElseThrow());
    }
    JsonNode advice = JsonMapper.shared().readTree(output);
    if (!advice.required("unread").isEmpty()) {
      throw new IllegalStateException("advise has not read everything: " + advice.get("unread"));
    }
    JsonNode shapes = advice.required("slowOperations");
    figures.note("slow operations added", slowOperations);
    figures.note(
        "slow operations that advise lists",
        shapes.valueStream().mapToLong(it -> it.path("count").asLong(0)).sum());
    return times;
  }

  /** Returns the command's peak memory in MiB. */
  private static double run(List<String> command, Redirect out) throws Exception {
    Process process =
        new ProcessBuilder(command).redirectOutput(out).redirectError(Redirect.INHERIT).start();
    double peak = 0;
    while (!process.waitFor(Duration.ofMillis(50))) {
      peak = Math.max(peak, NodeProcesses.peakRss(process.pid()));
    }
    if (process.exitValue() != 0) {
      throw new IllegalStateException(command + " failed");
    }
    return peak;
  }
}
