import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A benchmark for the processor time of idle sidecars. It runs a set of three for each sidecar's
 * image on {@code e2e/cluster}. All sets run at the same time, so they share the machine's load.
 *
 * <p>Run it from a built checkout, on a running cluster that has the images: {@code e2e/cluster
 * enter java -cp 'cli/target/dist/lib/*' tests/benchmarks/IdleSidecars.java [--sidecars
 * IMAGE,IMAGE...] [--old-sidecar IMAGE] [--mongod-image IMAGE] [--settle SECONDS] [--idle
 * SECONDS]}, with the java of JDK 25.
 *
 * <p>Setkeeper's sidecars have the probes that {@code modernize} adds. The old sidecar,
 * cvallance/mongo-k8s-sidecar, has none, and needs MongoDB 5.0 or earlier. The measurement begins
 * 60 s after all members vote, and lasts 120 s. It counts user and system time of all processes of
 * the container, in steps of 10 ms. The ratio compares the mean of a set with that of the last one.
 */
public final class IdleSidecars {
  private static final String CONTAINER = "mongo-sidecar";
  private static final int MEMBERS = 3;

  private final Harness harness = new Harness(500);
  private final List<Running> sets = new ArrayList<>();
  private final String[] args;

  private record Sidecar(String image, boolean isOld) {}

  private record Running(Sidecar sidecar, ClusterSet set) {}

  /** The processes of a set's sidecars. */
  private record Processes(String image, List<Long> ofPrimary, List<Long> all) {}

  private IdleSidecars(String[] args) {
    this.args = args;
  }

  public static void main(String[] args) throws Exception {
    List<Sidecar> sidecars = new ArrayList<>();
    String images = Harness.option(args, "--sidecars", "setkeeper/keeper:0.1.0-SNAPSHOT");
    Stream.of(images.split(",")).forEach(image -> sidecars.add(new Sidecar(image, false)));
    String old = Harness.option(args, "--old-sidecar", "");
    if (!old.isEmpty()) {
      sidecars.add(new Sidecar(old, true));
    }
    new IdleSidecars(args).run(sidecars);
  }

  /** Creates the set of the first sidecar, and keeps it while the others run. */
  private void run(List<Sidecar> sidecars) throws Exception {
    if (sidecars.isEmpty()) {
      measure();
      sets.forEach(it -> it.set().statefulSet().delete()); // so that all end at the same time
      return;
    }
    try (ClusterSet set = new ClusterSet(harness, args)) {
      Sidecar sidecar = sidecars.getFirst();
      sets.add(new Running(sidecar, set));
      set.inNamespace(
          "figures-idle-" + sets.size(),
          () -> {
            set.create(set.recipe(recipe -> withSidecar(recipe, sidecar, set)));
            run(sidecars.subList(1, sidecars.size()));
          });
    }
  }

  private static StatefulSet withSidecar(StatefulSet recipe, Sidecar sidecar, ClusterSet set) {
    if (sidecar.isOld()) {
      return set.withOldSidecar(recipe, sidecar.image());
    }
    PodSpec pod = recipe.getSpec().getTemplate().getSpec();
    Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream())
        .filter(container -> container.getName().equals(CONTAINER))
        .forEach(container -> container.setImage(sidecar.image()));
    return recipe;
  }

  private void measure() throws Exception {
    int settle = Integer.parseInt(Harness.option(args, "--settle", "60"));
    int idle = Integer.parseInt(Harness.option(args, "--idle", "120"));
    for (Running running : sets) {
      running.set().mongods().awaitWhole(MEMBERS);
    }
    System.err.printf("All members vote. Waiting %d s, then measuring for %d s%n", settle, idle);
    TimeUnit.SECONDS.sleep(settle);
    List<Processes> rows = new ArrayList<>();
    for (Running running : sets) {
      rows.add(processes(running));
    }
    Map<Long, Double> millis = new HashMap<>();
    rows.forEach(row -> row.all().forEach(id -> millis.put(id, NodeProcesses.cpuMillis(id))));
    TimeUnit.SECONDS.sleep(idle);
    millis.replaceAll((id, before) -> (NodeProcesses.cpuMillis(id) - before) * 60 / idle);
    print(rows, millis);
  }

  private static Processes processes(Running running) throws Exception {
    ClusterSet set = running.set();
    List<Long> all = new ArrayList<>();
    for (String pod : set.pods().keySet()) {
      all.addAll(set.processes(pod, CONTAINER));
    }
    return new Processes(
        running.sidecar().image(), set.processes(set.mongods().primary(), CONTAINER), all);
  }

  private static void print(List<Processes> rows, Map<Long, Double> millis) {
    double last = rows.getLast().all().stream().mapToDouble(millis::get).sum();
    System.out.printf(
        "%n| processor time (ms a minute) | primary's | a secondary's | mean | ratio | RSS (MiB)"
            + " |%n|---|---|---|---|---|---|%n");
    for (Processes row : rows) {
      double all = row.all().stream().mapToDouble(millis::get).sum();
      double primary = row.ofPrimary().stream().mapToDouble(millis::get).sum();
      System.out.printf(
          Locale.ROOT,
          "| %s | %.0f | %.0f | %.0f | %.2f | %.0f |%n",
          row.image(),
          primary,
          (all - primary) / (MEMBERS - 1),
          all / MEMBERS,
          all / last,
          row.all().stream().mapToDouble(NodeProcesses::rss).sum() / MEMBERS);
    }
  }
}
