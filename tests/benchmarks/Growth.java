import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.mongodb.ReadPreference;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.setkeeper.core.backup.SeedReport;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.DoubleAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.bson.Document;

/**
 * A benchmark for what takes longer as the data grows: a base backup, a restore test, a restore,
 * and a new member that is seeded or makes an initial sync.
 *
 * <p>Run it with kubectl and weed on the PATH: {@code e2e/cluster enter java -cp
 * 'cli/target/dist/lib/*' tests/benchmarks/Growth.java [--megabytes 1000,10000] [--parts PART,...]
 * [--starts 3] [--directory target/growth] [--mongod-image IMAGE]}. The README describes the parts.
 *
 * <p>Each size has a set in the namespace {@code growth-SIZE}, and a repository in the directory. A
 * run stops the set, and keeps both for the next one. After a part fails, the run continues with
 * the next size, and its exit code is 1.
 */
public final class Growth {
  private static final Map<String, Part> PARTS = parts();
  private static final String TO_VOTE = "scaling up → voting (s)";
  private static final String MONGOD_TIME = "processor time of the running mongod (s)";
  private static final String POD_TIME = "processor time of its whole pod (s)";
  private static final String[] CONTAINERS = {GrowingSet.MONGOD, "setkeeper", "backup"};

  private final Harness harness;
  private final Figures figures;
  private final GrowingSet set;
  private final BackedUpSet backups;
  private final SmallOrders orders;
  private final int starts;

  /** The time of the last updates in this run. Those of earlier runs are archived. */
  private Instant updated = Instant.EPOCH;

  private interface Part {
    void run(Growth growth) throws Exception;
  }

  private Growth(Figures figures, GrowingSet set, SmallOrders orders, int starts) {
    this.harness = set.reference().harness();
    this.figures = figures;
    this.set = set;
    this.backups = new BackedUpSet(harness, set.reference().cluster(), 1);
    this.orders = orders;
    this.starts = starts;
  }

  private static Map<String, Part> parts() {
    Map<String, Part> parts = new LinkedHashMap<>();
    parts.put("load", Growth::load);
    parts.put("first-backup", Growth::firstBackup);
    parts.put("backup", Growth::backup);
    parts.put("seed", it -> it.addMember(SeedReport.Phase.SEEDED));
    parts.put("sync", it -> it.addMember(SeedReport.Phase.INITIAL_SYNC));
    parts.put("restore", Growth::restore);
    parts.put("busy-backup", Growth::busyBackup);
    parts.put("start", Growth::start);
    return parts;
  }

  public static void main(String[] args) {
    String all = String.join(",", PARTS.keySet());
    List<String> parts = List.of(Harness.option(args, "--parts", all).split(","));
    if (!PARTS.keySet().containsAll(parts)) {
      System.err.println("--parts has an unknown part. Choose from " + all);
      System.exit(2);
    }

    Figures figures = new Figures();
    for (String size : Harness.option(args, "--megabytes", "1000,10000").split(",")) {
      figures.column(size + " MB");
      figures.part("set", () -> measure(args, figures, size, parts));
      Stream.of(TO_VOTE, MONGOD_TIME, POD_TIME).forEach(it -> figures.compare(it, "seed", "sync"));
      figures.print();
    }
    System.exit(figures.hasFailures() ? 1 : 0);
  }

  private static void measure(String[] args, Figures figures, String size, List<String> parts)
      throws Exception {
    Harness harness = new Harness(500);
    SmallOrders orders = new SmallOrders(Integer.parseInt(size));
    int starts = Integer.parseInt(Harness.option(args, "--starts", "3"));
    String image = Harness.option(args, "--mongod-image", "setkeeper/mongod:8.0");
    Path directory =
        Path.of(Harness.option(args, "--directory", "target/growth"), size).toAbsolutePath();

    try (ClusterSet cluster = new ClusterSet(harness, args);
        S3Bucket bucket = new S3Bucket(directory.resolve("s3"))) {
      cluster.use("growth-" + size);
      if (cluster.statefulSet().get() == null && !parts.getFirst().equals("load")) {
        throw new IllegalStateException(cluster.namespace() + " has no set. Run the part load");
      }
      ReferenceSet reference = new ReferenceSet(harness, cluster, directory.resolve("set"));
      GrowingSet set = new GrowingSet(reference, bucket, image);
      Growth growth = new Growth(figures, set, orders, starts);
      for (String part : parts) {
        if (!figures.part(part, () -> PARTS.get(part).run(growth))) {
          break;
        }
      }
      set.stop();
      Harness.delete(reference.directory());
    }
  }

  private void load() throws Exception {
    set.startWithoutBackups();
    try (MongoClient client = set.connectAsApplication()) {
      var collection = ordersIn(client).withWriteConcern(WriteConcern.W1);
      note("inserts (s)", () -> orders.batches().forEachOrdered(collection::insertMany));
      note("index builds (s)", () -> orders.index(ordersIn(client)));
    }
  }

  private void firstBackup() throws Exception {
    var _ = backUpUntil(BackupLog.SAVED);
    set.stop();
  }

  private void backup() throws Exception {
    Instant begun = Instant.now();
    var _ = backUpUntil(BackupLog.SAVED);
    backups.awaitArchived(backups.log(begun).at(BackupLog.SAVED));
    backups.awaitIdle();
    Harness.Deed test =
        () -> {
          set.startRestoreTest();
          new Harness(2000)
              .await("the test", Command.LONGEST, () -> backups.log(begun).has(BackupLog.VERIFIED));
        };
    Footprint peak =
        Footprint.during(
            () -> BackupProcess.in(backups.pods(set.namespace()).stream().filter(Growth::isTest)),
            () -> note("restore test, with the start of its pod (s)", test));
    figures.note("its most memory, with restic and mongod (MiB)", peak.together());
  }

  private static boolean isTest(Pod pod) {
    return pod.getMetadata().getLabels().containsKey(Labels.RESTORE_TEST_OF);
  }

  /**
   * A base backup while a client updates random documents, which keeps blocks from being reused.
   */
  private void busyBackup() throws Exception {
    var _ = startIdle();
    double files = backups.copying().getFirst().memberFiles();
    double repository = set.bucket().megabytes();
    LongAdder updates = new LongAdder();
    DoubleAccumulator largest = new DoubleAccumulator(Math::max, files);
    Instant begun = Instant.now();
    try (MongoClient client = set.connectAsApplication();
        ScheduledExecutorService timer = Executors.newScheduledThreadPool(2)) {
      var collection = ordersIn(client);
      BackupProcess process = backups.copying().getFirst();
      var _ = timer.scheduleAtFixedRate(() -> scatter(collection, updates), 0, 100, MILLISECONDS);
      var _ =
          timer.scheduleAtFixedRate(
              () -> largest.accumulate(process.memberFiles()), 0, 500, MILLISECONDS);
      var _ = backUpUntil(BackupLog.SAVED);
    }
    figures.note(
        "updates a second",
        updates.sum() / (double) Duration.between(begun, Instant.now()).toSeconds());
    figures.note("growth of the member's files (MB)", largest.get() - files);
    figures.note("growth of the repository (MB)", set.bucket().megabytes() - repository);
    figures.note("most memory of the sidecar (MiB)", set.peakMemory("setkeeper"));
  }

  private void scatter(MongoCollection<Document> collection, LongAdder updates) {
    List<Integer> ids = ThreadLocalRandom.current().ints(25, 0, orders.count()).boxed().toList();
    SmallOrders.postpone(collection, ids);
    updates.add(ids.size());
  }

  /** Measures a base backup up to a step, and then makes the updates that a restore replays. */
  private BackupLog backUpUntil(String step) throws Exception {
    Instant begun = Instant.now();
    // Before the start, so that a base backup that is due anyway fulfils the request.
    set.annotate(Annotations.BACKUP_REQUEST + "=" + begun.truncatedTo(ChronoUnit.SECONDS));
    set.start();

    try (MongoClient client = set.connectAsApplication()) {
      Footprint peak =
          Footprint.during(
              backups::copying,
              () -> {
                writeUntilUnlocked(ordersIn(client), begun);
                new Harness(2000).await(step, Command.LONGEST, () -> backups.log(begun).has(step));
              });
      BackupLog log = backups.log(begun);
      System.err.println(log);
      figures.note("lock (s)", log.lock().toMillis() / 1e3);
      figures.note("base backup (s)", log.seconds(BackupLog.DUE, BackupLog.SAVED));
      figures.note("the member's files (MB)", backups.copying().getFirst().memberFiles());
      figures.note("most working space (MB)", peak.disk());
      peak.noteMemory(figures);

      SmallOrders.postpone(ordersIn(client), orders.sample());
      updated = Instant.now();
      return log;
    }
  }

  /** Keeps the largest file changing, so that the backup can't finish it before the lock. */
  private void writeUntilUnlocked(MongoCollection<Document> collection, Instant begun)
      throws Exception {
    DoubleSummaryStatistics writes = new DoubleSummaryStatistics();
    harness.await(
        "the end of the lock",
        Command.LONGEST,
        () -> {
          int id = ThreadLocalRandom.current().nextInt(orders.count());
          writes.accept(Harness.seconds(() -> SmallOrders.postpone(collection, List.of(id))));
          return backups.log(begun).has(BackupLog.LOCKED);
        });
    figures.note("slowest write (s)", writes.getMax());
  }

  private void addMember(SeedReport.Phase method) throws Exception {
    set.annotate(Annotations.INITIAL_SYNC + (method == SeedReport.Phase.SEEDED ? "-" : "=1"));
    Instant begun = startIdle();
    try (MongoClient admin = set.connectAsSidecar()) {
      set.shrink(admin);
      try {
        scaleUp(admin, method);
        checkNoBaseBackupSince(begun);
        try (MongoClient client = set.connectAsApplication()) {
          orders.checkCopy(
              ordersIn(client), ordersIn(client).withReadPreference(ReadPreference.secondary()));
        }
      } finally {
        set.shrink(admin);
      }
    }
  }

  private void scaleUp(MongoClient admin, SeedReport.Phase method) throws Exception {
    double pod = set.processorTime(CONTAINERS);
    double mongod = set.processorTime(GrowingSet.MONGOD);

    Harness.Deed untilVoting =
        () -> {
          set.scale(2);
          note("scaling up → end of the container seed (s)", () -> awaitSeedContainer(method));
          harness.await("the vote", Command.LONGEST, () -> GrowingSet.allVote(admin, 2));
        };
    Footprint peak =
        Footprint.during(
            () -> BackupProcess.in(Stream.ofNullable(set.pod(GrowingSet.SECOND).get())),
            () -> note(TO_VOTE, untilVoting));
    figures.note(MONGOD_TIME, set.processorTime(GrowingSet.MONGOD) - mongod);
    figures.note(POD_TIME, set.processorTime(CONTAINERS) - pod);

    if (method == SeedReport.Phase.SEEDED) {
      peak.noteMemory(figures);
    }
    // mongod could still have discarded the seeded files.
    String log = set.pod(GrowingSet.SECOND).inContainer(GrowingSet.MONGOD).getLog();
    if (log.contains("Initial sync done") != (method == SeedReport.Phase.INITIAL_SYNC)) {
      throw new IllegalStateException("mongod's log contradicts " + method);
    }
  }

  private void awaitSeedContainer(SeedReport.Phase expected) throws Exception {
    harness.await("the container seed", Command.LONGEST, () -> seedMessage().isPresent());
    System.err.print(
        set.pod(GrowingSet.SECOND).inContainer(SeedReport.CONTAINER).usingTimestamps().getLog());
    String message = seedMessage().orElseThrow();
    if (SeedReport.lastIn(message).filter(it -> it.phase() == expected).isEmpty()) {
      throw new IllegalStateException("expected %s, but got '%s'".formatted(expected, message));
    }
  }

  /** The termination message; empty until the container has exited. */
  private Optional<String> seedMessage() {
    return set.container(GrowingSet.SECOND, SeedReport.CONTAINER)
        .map(it -> it.getState().getTerminated())
        .map(it -> Objects.toString(it.getMessage(), ""));
  }

  private void restore() throws Exception {
    Instant begun = startIdle();
    ClusterSet cluster = backups.cluster();
    String namespace = set.namespace() + "-restored";
    // With "latest", the time would include a wait of up to a minute for the archive.
    String[] command = {
      "restore", "--to=" + backups.archived(), "--replicas=1", "--backups=off", "--into", namespace
    };
    try {
      Footprint.during(
              () -> BackupProcess.in(backups.pods(namespace).stream()),
              () ->
                  note("the whole command (s)", () -> System.err.print(backups.setkeeper(command))))
          .noteMemory(figures);
      var pod = cluster.kubernetes().pods().inNamespace(namespace).withName(GrowingSet.FIRST);
      System.err.print(pod.inContainer("restore").usingTimestamps().getLog());

      checkNoBaseBackupSince(begun);
      try (MongoClient original = set.connectAsApplication();
          MongoClient restored = RecoveryData.connect(set.reference().mountSecret(namespace))) {
        orders.checkCopy(ordersIn(original), ordersIn(restored));
      }
    } finally {
      cluster.delete(namespace);
    }
  }

  private void start() throws Exception {
    set.start(Growth::removeSeedContainer);
    timeStarts("without seed");
    set.stop();
    set.start();
    timeStarts("with seed");
  }

  private static void removeSeedContainer(StatefulSet set) {
    var containers = set.getSpec().getTemplate().getSpec().getInitContainers();
    if (!containers.removeIf(it -> it.getName().equals(SeedReport.CONTAINER))) {
      throw new IllegalStateException("the pods have no container " + SeedReport.CONTAINER);
    }
  }

  /** The times begin on the node, because the wait for a new work volume varies. */
  private void timeStarts(String variant) throws Exception {
    Harness times = new Harness(100);
    String running = "scheduled → mongod runs, %s (s)".formatted(variant);
    String ready = "scheduled → ready, %s (s)".formatted(variant);
    var pod = set.pod(GrowingSet.FIRST);
    for (int i = 0; i < starts; i++) {
      set.stop();
      set.scale(1);
      times.await(
          "a node", () -> pod.get() instanceof Pod it && it.getSpec().getNodeName() != null);
      double seconds = Harness.seconds(() -> times.await("mongod", this::isMongodRunning));
      times.note(running, seconds);
      times.note(ready, seconds + Harness.seconds(() -> times.await("readiness", pod::isReady)));
    }
    Stream.of(running, ready).forEach(it -> figures.note(it, times.median(it).orElseThrow()));
  }

  private boolean isMongodRunning() {
    return set.container(GrowingSet.FIRST, GrowingSet.MONGOD)
        .map(it -> it.getState().getRunning())
        .isPresent();
  }

  /** Starts the set, waits until its backups have nothing to do, and returns when that began. */
  private Instant startIdle() throws Exception {
    Instant begun = Instant.now();
    set.start();
    backups.awaitArchived(updated);
    backups.awaitIdle();
    return begun;
  }

  private void checkNoBaseBackupSince(Instant begun) {
    BackupLog log = backups.log(begun);
    if (log.has(BackupLog.DUE)) {
      throw new IllegalStateException("a base backup has disturbed the measurement:\n" + log);
    }
  }

  private void note(String figure, Harness.Deed deed) throws Exception {
    figures.note(figure, Harness.seconds(deed));
  }

  private static MongoCollection<Document> ordersIn(MongoClient client) {
    return RecoveryData.collection(client, RecoveryData.ORDERS);
  }
}
