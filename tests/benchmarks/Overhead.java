import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.DoublePredicate;
import java.util.function.DoubleSupplier;

/**
 * A benchmark for what Setkeeper costs an application: the same {@link Application} on a {@link
 * ReferenceSet} and on its {@link MongodsAlone}, in alternating rounds.
 *
 * <p>Both sets share the machine, so an upload of the oplog would slow down either. It is always
 * charged to Setkeeper: it ends a round of the mongods alone, and prolongs one of the reference
 * set.
 *
 * <p>Run it under {@code e2e/cluster enter}, with the workers up and {@code weed} on the PATH. Its
 * options are {@code --seconds N} for each of the three loads (60, which is the interval of the
 * uploads), and {@code --mongod-image IMAGE}.
 */
public final class Overhead {
  private static final String OURS = "Setkeeper";
  private static final String ALONE = "mongods alone";
  private static final double ROUND_SECONDS = 5;
  private static final double LONGEST_ROUND_SECONDS = 30;
  private static final long ASK_MILLIS = 500;

  private final Figures figures;
  private final Application ours;
  private final Application alone;
  private final BooleanSupplier isUploading;
  private final DoubleSupplier cpuMillis;

  /**
   * @param cpuMillis the processor time of Setkeeper's containers so far
   */
  Overhead(
      Figures figures,
      Application ours,
      Application alone,
      BooleanSupplier isUploading,
      DoubleSupplier cpuMillis) {
    this.figures = figures;
    this.ours = ours;
    this.alone = alone;
    this.isUploading = isUploading;
    this.cpuMillis = cpuMillis;
  }

  public static void main(String[] args) throws Exception {
    int seconds = Integer.parseInt(Harness.option(args, "--seconds", "60"));
    String image = Harness.option(args, "--mongod-image", "setkeeper/mongod:8.0");
    Harness harness = new Harness(1000);
    Figures figures = new Figures();
    Path directory = Files.createTempDirectory("setkeeper-figures-");
    try (ClusterSet one = new ClusterSet(harness, args);
        ClusterSet other = new ClusterSet(harness, args);
        S3Bucket bucket = new S3Bucket(directory.resolve("s3"))) {
      ReferenceSet reference = new ReferenceSet(harness, one, directory.resolve("set"));
      MongodsAlone mongods =
          new MongodsAlone(new ReferenceSet(harness, other, directory.resolve("alone")));
      Harness.Deed measure =
          () -> {
            mongods.create(image);
            reference.create(bucket, image);
            reference.suspendMaintenance();
            compare(figures, reference, mongods, seconds);
            figures.print();
          };
      one.inNamespace("figures-overhead", () -> other.inNamespace("figures-alone", measure));
    } finally {
      Harness.delete(directory);
    }
    System.exit(figures.hasFailures() ? 1 : 0);
  }

  private static void compare(
      Figures figures, ReferenceSet reference, MongodsAlone mongods, int seconds) throws Exception {
    Path secret = reference.mountSecret();
    try (Application alone = new Application(mongods.initiateLike(reference, secret));
        Application ours = new Application(FailoverSettings.from(secret))) {
      List<BackupProcess> backups = BackupProcess.in(reference.pods().stream());
      List<Long> processes = processesOfSetkeeper(reference);
      if (backups.size() < 3) {
        throw new IllegalStateException("not three backup processes: " + backups);
      }
      new Overhead(
              figures,
              ours,
              alone,
              () -> !backups.stream().allMatch(BackupProcess::isIdle),
              () -> processes.stream().mapToDouble(NodeProcesses::cpuMillisWithChildren).sum())
          .measure(seconds);
    }
  }

  /** The sidecars and backup processes. A restic that runs now will be counted by its parent. */
  private static List<Long> processesOfSetkeeper(ReferenceSet reference) throws Exception {
    List<Long> processes = new ArrayList<>();
    for (Pod pod : reference.pods()) {
      for (ContainerStatus container : pod.getStatus().getContainerStatuses()) {
        if (!container.getName().equals("mongo")) {
          processes.addAll(NodeProcesses.of(container.getContainerID()));
        }
      }
    }
    return processes;
  }

  void measure(int seconds) throws Exception {
    // The JVMs of the application and of the backup process compile their code.
    for (Application application : List.of(ours, alone, ours, alone)) {
      application.run(Application.Load.FULL, () -> TimeUnit.SECONDS.sleep(4));
    }
    for (Application.Load load : Application.Load.values()) {
      figures.column(load.title);
      Side first = new Side(ours);
      Side second = new Side(alone);
      if (figures.part("rounds", () -> alternate(load, first, second, seconds))) {
        figures.part(OURS, first::note);
        figures.part(ALONE, second::note);
        for (String figure : List.of(Side.RATE, Side.MEDIAN, Side.TAIL)) {
          figures.compare(figure, OURS, ALONE);
        }
      }
    }
  }

  private void alternate(Application.Load load, Side first, Side second, int seconds)
      throws Exception {
    while (first.seconds + second.seconds < seconds) {
      first.run(
          load,
          age ->
              age >= LONGEST_ROUND_SECONDS
                  || (age >= ROUND_SECONDS && !isUploading.getAsBoolean()));
      second.run(load, age -> age >= ROUND_SECONDS || isUploading.getAsBoolean());
    }
  }

  /** The rounds of one set under one load. */
  private final class Side {
    static final String RATE = "requests a second";
    static final String MEDIAN = "median latency (ms)";
    static final String TAIL = "99th percentile (ms)";

    private final Application application;
    private final List<Double> latencies = new ArrayList<>();
    private final List<Double> rates = new ArrayList<>();
    private double seconds;
    private double cpuSeconds;

    Side(Application application) {
      this.application = application;
    }

    void run(Application.Load load, DoublePredicate isOver) throws Exception {
      long start = System.nanoTime();
      double cpuBefore = cpuMillis.getAsDouble();
      Application.Round round =
          application.run(
              load,
              () -> {
                do {
                  TimeUnit.MILLISECONDS.sleep(ASK_MILLIS);
                } while (!isOver.test((System.nanoTime() - start) / 1e9));
              });
      cpuSeconds += (cpuMillis.getAsDouble() - cpuBefore) / 1000;
      seconds += round.seconds();
      latencies.addAll(round.latencies());
      rates.add(round.latencies().size() / round.seconds());
    }

    void note() {
      latencies.sort(null);
      rates.sort(null);
      figures.note(RATE, latencies.size() / seconds);
      figures.note(MEDIAN, latencies.get(latencies.size() / 2));
      figures.note(TAIL, latencies.get(latencies.size() * 99 / 100));
      figures.note("requests a second in the slowest round", rates.getFirst());
      figures.note("requests a second in the fastest round", rates.getLast());
      figures.note("seconds measured", seconds);
      figures.note("cores that Setkeeper's containers used meanwhile", cpuSeconds / seconds);
    }
  }
}
