import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A benchmark for the election settings: the primary's node is switched off while a client writes.
 *
 * <p>Run it like {@link OnCluster}: {@code e2e/cluster enter java -cp 'cli/target/dist/lib/*'
 * tests/benchmarks/ElectionTimeouts.java [--runs N] [--version IMAGES' TAG] [--mongod-image
 * IMAGE]}, after {@code e2e/cluster workers up}.
 *
 * <p>It measures three sets, each with one member on each worker: the one that {@code modernize}
 * writes, the same with an election timeout of 3 s after a rolling restart, and one with MongoDB's
 * default settings and parameters, whose sidecars are paused. Each set loses its primary's node
 * {@code N} times (3 by default), for a minute. The client makes one majority write after the
 * other, with a pause of 40 ms, and has socket and connect timeouts of 2 s.
 */
public final class ElectionTimeouts {
  private static final long ASK_MILLIS = 500;
  private static final long WRITE_PAUSE_MILLIS = 40;
  private static final String TIMEOUTS = "&connectTimeoutMS=2000&socketTimeoutMS=2000";
  private static final String WORKER = "e2e.setkeeper/worker";
  private static final String ELECTION_TIMEOUT = "setkeeper.io/election-timeout";

  /** A change to a set that runs. */
  private interface Change {
    void to(ClusterSet set) throws Exception;
  }

  private ElectionTimeouts() {}

  public static void main(String[] args) throws Exception {
    Harness ours = measure(args, "figures-node", it -> {}, it -> {});
    measure(
        args, "figures-node-3s", it -> annotate(it, ELECTION_TIMEOUT, "3s"), ClusterSet::restart);
    Harness mongodb =
        measure(
            args, "figures-node-mongodb", ElectionTimeouts::useDefaults, ElectionTimeouts::pause);
    ours.printBeside("MongoDB's defaults", mongodb);
  }

  /**
   * @param atFirst changes the StatefulSet before it is created
   * @param whenFormed what is done when the set has formed
   */
  private static Harness measure(
      String[] args, String namespace, Consumer<StatefulSet> atFirst, Change whenFormed)
      throws Exception {
    int runs = Integer.parseInt(Harness.option(args, "--runs", "3"));
    Harness harness = new Harness(ASK_MILLIS);
    try (ClusterSet set = new ClusterSet(harness, args)) {
      set.inNamespace(
          namespace,
          () -> {
            set.create(set.recipe(it -> changed(it, atFirst.andThen(ElectionTimeouts::place))));
            set.mongods().awaitWhole(3);
            whenFormed.to(set);
            set.mongods().awaitWhole(3);
            try (Writer writer = new Writer(set.uri() + TIMEOUTS, WRITE_PAUSE_MILLIS)) {
              for (int run = 1; run <= runs; run++) {
                losePrimary(harness, set, writer);
              }
              harness.note("acknowledged writes that are not there", writer.end().size());
            }
          });
    }
    System.out.printf("%n%s, %d rounds:%n", namespace, runs);
    harness.print();
    return harness;
  }

  private static void losePrimary(Harness harness, ClusterSet set, Writer writer) throws Exception {
    TimeUnit.SECONDS.sleep(5); // the effects of the previous steps are over by then
    int before = writer.done();
    TimeUnit.SECONDS.sleep(10);
    harness.note("writes a minute before", (writer.done() - before) * 6);

    var pod =
        set.kubernetes().pods().inNamespace(set.namespace()).withName(set.mongods().primary());
    String node = pod.get().getSpec().getNodeName();
    int failures = writer.failures();
    long since = System.nanoTime();
    workers("off", node);
    try {
      before = writer.done();
      TimeUnit.SECONDS.sleep(60);
      harness.note("writes in the first minute", writer.done() - before);
      int done = writer.done();
      harness.await("another write", () -> writer.done() > done);
      harness.note("longest stall (s)", writer.stall(since).length());
      harness.note("failed writes", writer.failures() - failures);
    } finally {
      workers("on", node);
    }
    set.mongods().awaitWhole(3);
  }

  private static StatefulSet changed(StatefulSet set, Consumer<StatefulSet> change) {
    change.accept(set);
    return set;
  }

  /** The anti-affinity that {@code modernize} writes gives each pod its own worker. */
  static void place(StatefulSet set) {
    PodSpec pod = set.getSpec().getTemplate().getSpec();
    pod.setNodeSelector(Map.of(WORKER, "true"));
    pod.setTolerations(
        List.of(new TolerationBuilder().withKey(WORKER).withOperator("Exists").build()));
  }

  private static void useDefaults(StatefulSet set) {
    annotate(set, ELECTION_TIMEOUT, "10s");
    Container mongod = set.getSpec().getTemplate().getSpec().getContainers().getFirst();
    List<String> command = new ArrayList<>(mongod.getCommand());
    if (!command.removeIf(word -> word.startsWith("--setParameter=oplog"))) {
      throw new IllegalStateException("no parameters in " + command);
    }
    mongod.setCommand(command);
  }

  private static void pause(ClusterSet set) {
    set.statefulSet().edit(it -> changed(it, _ -> annotate(it, "setkeeper.io/paused", "true")));
  }

  private static void annotate(StatefulSet set, String key, String value) {
    set.getMetadata().getAnnotations().put(key, value);
  }

  static void workers(String subcommand, String node) throws Exception {
    Process process =
        new ProcessBuilder("e2e/cluster", "workers", subcommand, node).inheritIO().start();
    if (process.waitFor() != 0) {
      throw new IllegalStateException(
          "e2e/cluster workers %s %s failed".formatted(subcommand, node));
    }
  }
}
