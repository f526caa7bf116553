import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.dsl.RollableScalableResource;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A benchmark for what a client sees while the pods of a set end on purpose: one, several at once,
 * a drain, a rolling restart, and a smaller {@code spec.replicas}.
 *
 * <p>{@link OnCluster} includes it. By itself it uses a sandbox. Run it from a built checkout with
 * JDK 25 and nothing else running: {@code java -cp 'cli/target/dist/lib/*'
 * tests/benchmarks/Departures.java [--runs N] [--mongod PATH]}.
 *
 * <p>The set is healthy again before each departure. The client inserts one document after the
 * other with {@code w: "majority"} and retryable writes. A stall is the longest time between two
 * acknowledged writes. Prints the median, the lowest and the highest value.
 */
public final class Departures {
  private static final long ASK_MILLIS = 100;
  private static final int WRITES_AFTERWARDS = 50;
  private static final int MEMBERS = 3;
  private static final int MANY = 7;

  /** A primary does not step down before the other members have run for this time. */
  private static final int SETTLE_SECONDS = 10;

  private final Harness harness;
  private final Mongods mongods;
  private final Writer writer;
  private final KubernetesClient kubernetes;
  private final String namespace;

  Departures(
      Harness harness,
      Mongods mongods,
      Writer writer,
      KubernetesClient kubernetes,
      String namespace) {
    this.harness = harness;
    this.mongods = mongods;
    this.writer = writer;
    this.kubernetes = kubernetes;
    this.namespace = namespace;
  }

  public static void main(String[] args) throws Exception {
    System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "off");
    int runs = Integer.parseInt(Harness.option(args, "--runs", "3"));
    Harness harness = new Harness(ASK_MILLIS);
    try (Sandbox sandbox = new Sandbox("departures");
        Mongods mongods = new Mongods(harness, sandbox::pods)) {
      Path manifests = sandbox.directory().resolve("manifests");
      sandbox.runAsIs("modernize", "examples/mongo", "-o", manifests.toString());
      System.err.println(
          sandbox.setkeeper(
              "up", "--detach", "--mongod", Harness.mongod(args), "-f", manifests.toString()));
      Config config = Config.fromKubeconfig(sandbox.kubeconfig().toFile());
      try (KubernetesClient kubernetes = new KubernetesClientBuilder().withConfig(config).build();
          Writer writer = new Writer(sandbox.setkeeper("uri"), 5)) {
        Departures departures = new Departures(harness, mongods, writer, kubernetes, "default");
        for (int run = 1; run <= runs; run++) {
          System.err.printf("round %d of %d%n", run, runs);
          departures.measure();
        }
        harness.note("acknowledged writes that are not there", writer.end().size());
      }
    }
    harness.print();
  }

  /** Measures the departure of the primary of a set whose members have all run for a while. */
  void measurePrimary() throws Exception {
    TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
    measurePrimary("the primary's pod is deleted");
  }

  /** Measures the departure of the primary right after another member has come back. */
  void measureNextPrimary() throws Exception {
    measurePrimary("the next primary's pod is deleted right afterwards");
  }

  private void measurePrimary(String what) throws Exception {
    underWrites(
        what,
        () -> {
          long start = System.nanoTime();
          replaced(List.of(mongods.primary()), 0);
          harness.note(what + " → 3 healthy members (s)", (System.nanoTime() - start) / 1e9);
        });
  }

  /** Measures each kind of departure once. */
  void measure() throws Exception {
    measurePrimary();
    underWrites(
        "all pods are deleted at once, the highest first", () -> replaced(names().reversed(), 0));
    underWrites(
        "two secondaries are deleted 1 s apart, the higher first",
        () -> replaced(secondaries().reversed(), 1));
    underWrites(
        "two secondaries are deleted 6 s apart, the lower first", () -> replaced(secondaries(), 6));
    underWrites("a drain evicts all pods", this::drain);
    underWrites(
        "rolling restart of the StatefulSet",
        () -> {
          Set<String> before = Set.copyOf(uids().values());
          statefulSet().rolling().restart();
          awaitRecreated(before);
        });
    scale(MANY);
    underWrites("7 → 3 members", () -> scale(MEMBERS));
  }

  /** Runs an action while the client writes, and records what the client saw. */
  void underWrites(String what, Harness.Deed action) throws Exception {
    harness.await("ready pods", () -> pods().stream().allMatch(Readiness::isPodReady));
    awaitMore();
    int before = writer.failures();
    long start = System.nanoTime();
    action.run();
    awaitMore();
    harness.note(what + ": longest stall (s)", writer.stall(start).length());
    harness.note(what + ": failed writes", writer.failures() - before);
  }

  private void awaitMore() throws Exception {
    int wanted = writer.done() + WRITES_AFTERWARDS;
    harness.await("writes", () -> writer.done() >= wanted);
  }

  private void replaced(List<String> pods, int secondsApart) throws Exception {
    Map<String, String> uids = uids();
    Set<String> before = new HashSet<>();
    for (String pod : pods) {
      if (!before.isEmpty()) {
        TimeUnit.SECONDS.sleep(secondsApart);
      }
      before.add(uids.get(pod));
      kubernetes.pods().inNamespace(namespace).withName(pod).delete();
    }
    awaitRecreated(before);
  }

  /**
   * Asks for the eviction of each pod until the disruption budget allows it. The only node is not
   * cordoned, so that it takes the new pods as another node would.
   */
  private void drain() throws Exception {
    Set<String> before = Set.copyOf(uids().values());
    List<String> left = new ArrayList<>(names());
    RequestConfig once =
        new RequestConfigBuilder(kubernetes.getConfiguration().getRequestConfig())
            .withRequestRetryBackoffLimit(0)
            .build();
    var pods = kubernetes.newClient(once).adapt(KubernetesClient.class).pods();
    harness.await(
        "evictions",
        () -> {
          left.removeIf(pod -> pods.inNamespace(namespace).withName(pod).evict());
          return left.isEmpty();
        });
    awaitRecreated(before);
  }

  private void awaitRecreated(Set<String> before) throws Exception {
    harness.await(
        "new pods",
        () -> {
          Map<String, String> now = uids();
          return now.size() == MEMBERS && now.values().stream().noneMatch(before::contains);
        });
    mongods.awaitWhole(MEMBERS);
  }

  private void scale(int replicas) throws Exception {
    statefulSet().scale(replicas);
    harness.await(replicas + " pods", () -> uids().size() == replicas);
    mongods.awaitWhole(replicas);
  }

  private List<String> secondaries() throws Exception {
    String primary = mongods.primary();
    return names().stream().filter(pod -> !pod.equals(primary)).toList();
  }

  private List<String> names() {
    return uids().keySet().stream().sorted().toList();
  }

  private RollableScalableResource<StatefulSet> statefulSet() {
    return kubernetes.apps().statefulSets().inNamespace(namespace).withName("mongo");
  }

  private List<Pod> pods() {
    return kubernetes.pods().inNamespace(namespace).withLabel("role", "mongo").list().getItems();
  }

  private Map<String, String> uids() {
    return pods().stream()
        .collect(
            Collectors.toMap(
                pod -> pod.getMetadata().getName(), pod -> pod.getMetadata().getUid()));
  }
}
