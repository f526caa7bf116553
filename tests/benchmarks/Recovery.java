import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A benchmark for recovery on a set of three members: {@code restore} beside mongorestore, without
 * and with updates, its replay beside a bare mongod, {@code restore --collection}, the cost of
 * archiving, the downtime of {@code restore --in-place}, and {@code backup log} beside restic.
 *
 * <p>Run it like {@link Backups}, with mongod, mongorestore, restic and weed on the PATH: {@code
 * e2e/cluster enter java -cp 'cli/target/dist/lib/*' tests/benchmarks/Recovery.java [--megabytes
 * 1000] [--phases PHASE,...] [--mongod-image IMAGE] [--mongod PROGRAM]}. It needs about five times
 * the largest size as disk space.
 *
 * <p>Each size has its own set and repository. Each figure is printed at once, and the run
 * continues after a phase that fails. The exit code is then 1.
 */
public final class Recovery {
  private static final int MEMBERS = 3;
  private static final String PHASES =
      "no-updates,updates,estimate,one-member,bare,restore,collection,archiving,log,in-place";

  private final Harness harness;
  private final Figures figures;
  private final ReferenceSet reference;
  private final BackedUpSet set;
  private final RecoveryData data;
  private double mongorestore;
  private boolean hasUpdates;
  private Instant paused = Instant.EPOCH;
  private double replay = Double.NaN;
  private double wholeRestore = Double.NaN;
  private Instant target = Instant.EPOCH;

  private Recovery(Figures figures, ReferenceSet reference, int megabytes) throws Exception {
    this.harness = reference.harness();
    this.figures = figures;
    this.reference = reference;
    this.set = new BackedUpSet(harness, reference.cluster(), MEMBERS);
    this.data = new RecoveryData(reference.mountSecret(), new SmallOrders(megabytes));
  }

  public static void main(String[] args) throws Exception {
    Figures figures = new Figures();
    for (String size : Harness.option(args, "--megabytes", "1000").split(",")) {
      figures.column(size + " MB");
      figures.part("set", () -> measure(args, figures, Integer.parseInt(size)));
      figures.print();
    }
    System.exit(figures.hasFailures() ? 1 : 0);
  }

  private static void measure(String[] args, Figures figures, int megabytes) throws Exception {
    Harness harness = new Harness(1000);
    Path directory = Files.createTempDirectory("setkeeper-figures-");
    try (ClusterSet cluster = new ClusterSet(harness, args);
        BackupDisks disks = new BackupDisks();
        S3Bucket bucket = new S3Bucket(directory.resolve("s3"))) {
      ReferenceSet reference = new ReferenceSet(harness, cluster, directory.resolve("set"));
      // The bucket rejects this key, so that mongorestore does not compete with backups.
      Map<String, String> rejected = new HashMap<>(bucket.credentials());
      rejected.put("AWS_SECRET_ACCESS_KEY", "not-yet");
      String image = Harness.option(args, "--mongod-image", "setkeeper/mongod:8.0");

      cluster.inNamespace(
          "recovery-%d-%d".formatted(megabytes, ProcessHandle.current().pid()),
          () -> {
            reference.create(rejected, image, Recovery::fitOnOneNode);
            var _ = reference.awaitHealthy();
            new Recovery(figures, reference, megabytes).run(args, bucket, disks);
          });
    } finally {
      Harness.delete(directory);
    }
  }

  private static void fitOnOneNode(StatefulSet set) {
    PodSpec pod = set.getSpec().getTemplate().getSpec();
    pod.getContainers().getFirst().getCommand().add("--oplogSize=1000");
    Map<String, Quantity> requests =
        Map.of("cpu", new Quantity("10m"), "memory", new Quantity("128Mi"));
    pod.getContainers().forEach(it -> it.getResources().setRequests(requests));
    BackedUpSet.useWorkDisk(pod);
  }

  private void run(String[] args, S3Bucket bucket, BackupDisks disks) {
    String phases = Harness.option(args, "--phases", PHASES);
    if (figures.part("mongorestore", this::load)
        && figures.part("backup", () -> backUp(bucket, disks))) {
      Map<String, Harness.Deed> all =
          Map.of(
              "no-updates",
              () -> restore(MEMBERS),
              "updates",
              this::update,
              "estimate",
              this::estimate,
              "one-member",
              () -> restore(1),
              "bare",
              () -> bare(Harness.option(args, "--mongod", "mongod")),
              "restore",
              () -> restore(MEMBERS),
              "collection",
              this::collection,
              "archiving",
              this::archiving,
              "log",
              () -> log(bucket),
              "in-place",
              this::inPlace);
      for (String phase : phases.split(",")) {
        figures.part(
            phase,
            () -> {
              renewPause();
              all.get(phase).run();
            });
      }
    }
  }

  private void load() throws Exception {
    mongorestore = Harness.seconds(data::load);
    figures.note("into three running members (s)", mongorestore);
  }

  /** Makes a base backup that has passed its restore test. */
  private void backUp(S3Bucket bucket, BackupDisks disks) throws Exception {
    set.restartWith(bucket.credentials());
    harness.await("the base backup", Command.LONGEST, this::hasBaseBackup);

    reference.backUp();
    set.awaitIdle();
    figures.note("restore test (s)", Harness.seconds(reference::testRestore));
    // The updates would call for another base backup.
    disks.pauseBaseBackups();
    renewPause();
  }

  /** mongorestore makes the updates, as its own baseline. An accident follows them. */
  private void update() throws Exception {
    double seconds = Harness.seconds(() -> data.replayUpdates(reference));
    figures.note("mongorestore --oplogReplay (s)", seconds);
    mongorestore += seconds;
    hasUpdates = true;
    target = Instant.now().plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
    harness.await(
        "the end of the target second", () -> Instant.now().isAfter(target.plusSeconds(2)));
    data.dropCoupons();
    set.awaitArchived(target);
  }

  private void estimate() throws Exception {
    figures.note(
        "recovery time in status (s)",
        reference.awaitHealthy().at("/backup/recovery/seconds").asDouble(Double.NaN));
  }

  /** Base backups stay paused for an hour after the backup processes start. */
  private void renewPause() throws Exception {
    if (paused.plus(Duration.ofMinutes(20)).isBefore(Instant.now())) {
      set.restartWith(Map.of());
      paused = Instant.now();
    }
  }

  /** An attempt may be postponed, and an election moves the backups to another pod. */
  private boolean hasBaseBackup() {
    return members()
        .map(it -> set.cluster().kubernetes().pods().resource(it).inContainer("backup").getLog())
        .anyMatch(Pattern.compile(BackupLog.SAVED).asPredicate());
  }

  private void bare(String mongod) throws Exception {
    BareReplay bare =
        new BareReplay(harness, mongod, reference.directory().resolve("bare"), data.orders());
    double seconds = bare.seconds("0.5"); // the cache of a member with 2 GiB
    figures.note("startup recovery (s)", seconds);
    figures.note("replay of one member ÷ startup recovery", replay / seconds);
  }

  private void collection() throws Exception {
    double seconds =
        timed(
            () -> pods(name -> !name.matches("mongo-\\d")),
            "restore",
            "--to=" + target,
            "--collection=" + ReferenceSet.NAME + "." + RecoveryData.COUPONS);
    data.checkCoupons();
    figures.note("restore --collection ÷ restore", seconds / wholeRestore);
  }

  /** Compares the containers of the pod whose backup process works most during a bulk load. */
  private void archiving() throws Exception {
    List<Pod> members = members().toList();
    List<CpuTime> before = members.stream().map(CpuTime::of).toList();
    data.loadDrafts();
    set.awaitArchived(Instant.now());
    CpuTime used =
        IntStream.range(0, MEMBERS)
            .mapToObj(i -> CpuTime.of(members.get(i)).minus(before.get(i)))
            .max(Comparator.comparingDouble(CpuTime::jvm))
            .orElseThrow();
    figures.note("mongod (CPU s)", used.mongod());
    figures.note("JVM ÷ mongod", used.jvm() / used.mongod());
    figures.note("JVM and restic ÷ mongod", (used.jvm() + used.restic()) / used.mongod());
  }

  /** The processor seconds of a pod's programs. */
  private record CpuTime(double mongod, double jvm, double restic) {
    static CpuTime of(Pod pod) {
      String name = pod.getSpec().getContainers().getFirst().getName();
      String mongod =
          pod.getStatus().getContainerStatuses().stream()
              .filter(it -> it.getName().equals(name))
              .findFirst()
              .orElseThrow()
              .getContainerID();
      long jvm = BackupProcess.in(Stream.of(pod)).getFirst().process().pid();
      try {
        return new CpuTime(
            NodeProcesses.of(mongod).stream().mapToDouble(NodeProcesses::cpuMillis).sum() / 1000,
            NodeProcesses.cpuMillis(jvm) / 1000,
            NodeProcesses.cpuMillisOfChildren(jvm) / 1000);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    CpuTime minus(CpuTime other) {
      return new CpuTime(mongod - other.mongod, jvm - other.jvm, restic - other.restic);
    }
  }

  /** The time of the first line with a text, in a log with timestamps. */
  private static Instant timeOf(String log, String text) {
    return Instant.parse(
        log.lines().filter(it -> it.contains(text)).findFirst().orElseThrow().split(" ", 2)[0]);
  }

  private static double untilCheck(String log, String step) {
    return Duration.between(timeOf(log, step), timeOf(log, "Checking the collections")).toMillis()
        / 1000.0;
  }

  private void restore(int members) throws Exception {
    String namespace = set.cluster().namespace() + "-restored-" + members + (hasUpdates ? "u" : "");
    KubernetesClient kubernetes = set.cluster().kubernetes();
    try {
      double seconds =
          timed(
              () -> set.pods(namespace).stream(),
              "restore",
              "--to=latest",
              "--replicas=" + members,
              "--backups=off",
              "--into",
              namespace);
      wholeRestore = seconds;
      figures.note("setkeeper restore ÷ mongorestore", seconds / mongorestore);
      System.err.println(Instant.now() + " The command has ended");
      double ofData = 0;
      int synced = 0;
      for (Pod pod : set.pods(namespace)) {
        String log =
            kubernetes.pods().resource(pod).inContainer("restore").usingTimestamps().getLog();
        System.err.print(log);
        if (log.contains("by initial sync")) {
          synced++;
          continue;
        }
        ofData = Math.max(ofData, untilCheck(log, "Fetching the base backup"));
        if (members == 1) {
          replay = untilCheck(log, "Applying the oplog");
          figures.note("replay (s)", replay);
        }
      }
      figures.note("download and replay (s)", ofData);
      figures.note("the rest (s)", seconds - ofData);
      figures.note("members with an initial sync", synced);
      data.checkIn(reference.mountSecret(namespace), hasUpdates);
    } finally {
      set.cluster().delete(namespace);
    }
  }

  private void log(S3Bucket bucket) throws Exception {
    double ours = timed(this::members, "backup", "log");
    Map<String, String> variables = new HashMap<>(bucket.credentials());
    variables.put("RESTIC_REPOSITORY", S3Bucket.REPOSITORY);
    variables.put("RESTIC_CACHE_DIR", reference.directory().resolve("cache").toString());
    secret(set.cluster().namespace(), "mongo-backup-password")
        .getData()
        .forEach((key, value) ->
            variables.put(
                key, new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8)));
    ResticOplog oplog = new ResticOplog(variables);
    double theirs = Harness.seconds(() -> figures.note("archived oplog (MB)", oplog.read() / 1e6));
    figures.note("restic reads it (s)", theirs);
    figures.note("backup log ÷ restic", ours / theirs);
  }

  private void inPlace() throws Exception {
    DriverClient client =
        DriverClient.java(FailoverSettings.from(data.secret()).build(), ReferenceSet.NAME);
    try {
      harness.await("a write", () -> client.acknowledged() > 0);
      long begun = System.nanoTime();
      var _ =
          timed(
              () -> pods(name -> !name.matches("mongo-\\d")),
              "restore",
              "--in-place",
              "--to=" + target,
              "--yes");
      int before = client.acknowledged();
      harness.await(
          "a write to the restored set",
          Duration.ofMinutes(1),
          () -> client.acknowledged() > before);
      figures.note("downtime: longest stall of a running client (s)", client.longestStall(begun));
    } finally {
      client.stop();
    }
    data.checkIn(data.secret(), hasUpdates);
  }

  /** Runs the CLI, and notes its time and the memory of the backup processes in some pods. */
  private double timed(Supplier<Stream<Pod>> pods, String... arguments) throws Exception {
    double[] seconds = new double[1];
    Footprint peak =
        Footprint.during(
            () -> BackupProcess.in(pods.get()),
            () -> seconds[0] = Harness.seconds(() -> System.err.print(set.setkeeper(arguments))));
    figures.note("the whole command (s)", seconds[0]);
    peak.noteMemory(figures);
    return seconds[0];
  }

  private Stream<Pod> members() {
    return pods(name -> name.matches("mongo-\\d"));
  }

  private Stream<Pod> pods(Predicate<String> names) {
    return set.pods(set.cluster().namespace()).stream()
        .filter(it -> names.test(it.getMetadata().getName()));
  }

  private Secret secret(String namespace, String name) {
    return set.cluster().kubernetes().secrets().inNamespace(namespace).withName(name).get();
  }
}
