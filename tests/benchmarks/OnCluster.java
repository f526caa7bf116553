import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * A benchmark for the example's replica set on the real Kubernetes of {@code e2e/cluster}: how fast
 * it forms, how fast it follows {@code spec.replicas}, how it recovers when its primary stops, and
 * what idle sidecars cost.
 *
 * <p>Run it from a built checkout, on a running cluster that has both images, with nothing else
 * running: {@code e2e/cluster enter java -cp 'cli/target/dist/lib/*'
 * tests/benchmarks/OnCluster.java [--runs N] [--departures N] [--idle SECONDS] [--version IMAGES'
 * TAG] [--mongod-image IMAGE] [--old-sidecar IMAGE]}, with the java of JDK 25.
 *
 * <p>There are {@code N} rounds (5 by default), each in its own namespaces. Mongods are polled
 * every 100 ms, so that the figures can be compared with those of another sidecar and of changes by
 * hand. With {@code --old-sidecar}, each round runs a second time, with this image of
 * cvallance/mongo-k8s-sidecar instead of Setkeeper, and as the recipe has it: without probes and
 * hook, and with a grace period of 10 s. Only the first round measures the idle set. At the end,
 * {@link Departures} runs with Setkeeper alone (3 rounds by default). A stall is the longest time
 * between two acknowledged majority writes of one client with retryable writes. Prints the median,
 * the lowest and the highest value.
 */
public final class OnCluster implements AutoCloseable {
  private static final long ASK_MILLIS = 100;
  private static final long WRITE_PAUSE_MILLIS = 40;

  /** How often a round deletes the primary's pod. The stall varies with the timers of mongod. */
  private static final int DELETIONS = 3;

  private static final Pattern AUDIT_ID = Pattern.compile("\"auditID\":\"([^\"]+)\"");

  private final Harness harness = new Harness(ASK_MILLIS);
  private final ClusterSet set;
  private final KubernetesClient kubernetes;
  private final Mongods mongods;
  private final String[] args;
  private final String oldSidecar;

  /**
   * @param oldSidecar the image of the old sidecar; empty for Setkeeper's
   */
  private OnCluster(String[] args, String oldSidecar) {
    this.args = args;
    this.oldSidecar = oldSidecar;
    set = new ClusterSet(harness, args);
    kubernetes = set.kubernetes();
    mongods = set.mongods();
  }

  public static void main(String[] args) throws Exception {
    int runs = Integer.parseInt(Harness.option(args, "--runs", "5"));
    String old = Harness.option(args, "--old-sidecar", "");
    try (OnCluster ours = new OnCluster(args, "");
        OnCluster others = new OnCluster(args, old)) {
      for (int run = 1; run <= runs; run++) {
        ours.measure("figures", run);
        if (!old.isEmpty()) {
          others.measure("figures-old", run);
        }
      }
      if (!old.isEmpty()) {
        ours.harness.printBeside("the old sidecar", others.harness);
      }
    }
    int departures = Integer.parseInt(Harness.option(args, "--departures", "3"));
    if (departures > 0) {
      try (OnCluster ours = new OnCluster(args, "")) {
        ours.set.inNamespace("figures-departures", () -> ours.measureDepartures(departures));
      }
    }
  }

  private void measureDepartures(int runs) throws Exception {
    measureForming("OrderedReady");
    try (Writer writer = new Writer(set.uri(), WRITE_PAUSE_MILLIS)) {
      Departures departures = new Departures(harness, mongods, writer, kubernetes, set.namespace());
      for (int run = 1; run <= runs; run++) {
        departures.measure();
      }
      harness.note("acknowledged writes that are not there", writer.end().size());
    }
    harness.print();
  }

  private void measure(String name, int run) throws Exception {
    set.inNamespace(
        name + "-parallel-" + run,
        () -> {
          measureForming("Parallel");
          try (Writer writer = new Writer(set.uri(), WRITE_PAUSE_MILLIS)) {
            measureScalingUp("Parallel", writer);
          }
        });
    set.inNamespace(
        name + "-" + run,
        () -> {
          measureForming("OrderedReady");
          if (run == 1) {
            measureIdle();
          }
          measureChanges();
        });
    System.out.printf("%n%s, %d rounds:%n", name, run);
    harness.print();
  }

  @Override
  public void close() {
    set.close();
  }

  /** Measures the time from creating the manifests to a set of three. */
  private void measureForming(String policy) throws Exception {
    List<HasMetadata> objects = set.recipe(it -> withSidecar(it, policy));
    long start = System.nanoTime();
    set.create(objects);
    measureGrowth("create, " + policy, start, 3);
  }

  private void measureScalingUp(String policy, Writer writer) throws Exception {
    harness.await("writes", () -> writer.done() > 0);
    long start = System.nanoTime();
    set.statefulSet().scale(5);
    measureGrowth("3 → 5, " + policy, start, 5);
  }

  /** Measures the time from the start until all members are healthy, and until all vote. */
  private void measureGrowth(String what, long start, int members) throws Exception {
    mongods.awaitHealthy(members);
    harness.note(what + " → all members healthy (s)", (System.nanoTime() - start) / 1e9);
    mongods.awaitVoters(members);
    harness.note(what + " → all vote, committed (s)", (System.nanoTime() - start) / 1e9);
  }

  private StatefulSet withSidecar(StatefulSet recipe, String policy) {
    recipe.getSpec().setPodManagementPolicy(policy);
    return oldSidecar.isEmpty() ? recipe : set.withOldSidecar(recipe, oldSidecar);
  }

  /** Scales the set, stops its primary and restarts it while a client writes. */
  private void measureChanges() throws Exception {
    try (Writer writer = new Writer(set.uri(), WRITE_PAUSE_MILLIS)) {
      measureScalingUp("OrderedReady", writer);
      harness.await("five pods", () -> set.pods().size() == 5);
      harness.note(
          "5 → 3: scale → a config of three (s)",
          Harness.seconds(() -> {
            set.statefulSet().scale(3);
            mongods.awaitMembers(3);
          }));
      harness.await("three pods", () -> set.pods().size() == 3);
      mongods.awaitWhole(3);
      Departures departures = new Departures(harness, mongods, writer, kubernetes, set.namespace());
      departures.underWrites(
          "kill -9 of the primary's mongod",
          () -> {
            String before = mongods.primary();
            long term = mongods.term();
            set.processes(before, "mongo").forEach(NodeProcesses::kill);
            harness.await("an election", () -> mongods.term() > term);
            mongods.awaitWhole(3);
          });
      for (int i = 0; i < DELETIONS; i++) {
        departures.measurePrimary();
      }
      departures.measureNextPrimary();
      List<Long> missing = writer.end();
      harness.note("acknowledged writes that are not there", missing.size());
    }
  }

  /** Measures what an idle set costs. */
  private void measureIdle() throws Exception {
    int seconds = Integer.parseInt(Harness.option(args, "--idle", "120"));
    TimeUnit.SECONDS.sleep(20); // the effects of the previous steps are over by then
    Path audit = Path.of(System.getenv("KUBECONFIG")).resolve("../../../log/audit.log").normalize();
    long from = Files.size(audit);
    TimeUnit.SECONDS.sleep(seconds);
    Set<String> requests = new HashSet<>();
    try (var in = Files.newInputStream(audit)) {
      in.skipNBytes(from);
      for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n")) {
        if (line.contains("\"username\":\"system:serviceaccount:" + set.namespace() + ":")) {
          var id = AUDIT_ID.matcher(line);
          requests.add(id.find() ? id.group(1) : line);
        }
      }
    }
    harness.note("requests a minute of three idle sidecars", requests.size() * 60.0 / seconds);
    for (String pod : set.pods().keySet()) {
      for (String container : List.of("mongo-sidecar", "mongo")) {
        harness.note(
            "RSS of the container %s (MiB)".formatted(container),
            set.processes(pod, container).stream().mapToDouble(NodeProcesses::rss).sum());
      }
    }
  }
}
