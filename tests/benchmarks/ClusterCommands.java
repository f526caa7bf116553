import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.IndexModel;
import com.mongodb.client.model.Updates;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.Document;
import org.bson.conversions.Bson;

/**
 * The rows of {@link Commands} for the {@link ReferenceSet}. An operation that restarts the members
 * only prints its plan here, because the restarts have their own benchmarks.
 */
final class ClusterCommands implements AutoCloseable {
  private static final String NAMESPACE = "figures-commands";
  private static final String DATABASE = ReferenceSet.NAME;

  private final Harness harness = new Harness(1000);
  private final String kubeconfig = "--kubeconfig=" + System.getenv("KUBECONFIG");
  private final Timings timings;
  private final String[] args;
  private final Path directory;
  private final Random random;
  private Optional<S3Bucket> bucket = Optional.empty();
  private Optional<ReferenceSet> running = Optional.empty();
  private int collections;
  private double loadSeconds;

  ClusterCommands(Timings timings, String[] args, Path directory, Random random) {
    this.timings = timings;
    this.args = args;
    this.directory = directory;
    this.random = random;
  }

  private ReferenceSet set() throws Exception {
    if (running.isEmpty()) {
      bucket = Optional.of(new S3Bucket(directory.resolve("s3")));
      ClusterSet cluster = new ClusterSet(harness, args);
      cluster.use(NAMESPACE);
      running = Optional.of(new ReferenceSet(harness, cluster, directory.resolve("set")));
      String image = Harness.option(args, "--mongod-image", "setkeeper/mongod:8.0");
      running.get().create(bucket.get(), image, "--memory=3Gi");
      running.get().suspendMaintenance();
    }
    return running.get();
  }

  /** Two cores can't run fifty sets, so all but one are {@link SetCopies}. */
  void sets(int sets) throws Exception {
    try (SetCopies copies = new SetCopies(set().cluster().kubernetes(), NAMESPACE, sets - 1)) {
      copies.create();
      copies.renewReports();
      timings.against(
          "`kubectl get pods -A`",
          Timings.median(Timings.command("kubectl get pods -A", kubeconfig)).seconds());
      timings.add(
          "`status -A`",
          () -> Timings.median(Timings.command("./setkeeper status -A", kubeconfig)));
      try (Pages pages = new Pages(timings, kubeconfig)) {
        pages.list();
      }
    }
  }

  void collections(int count) throws Exception {
    try (MongoClient client = RecoveryData.connect(set().mountSecret())) {
      MongoDatabase database = client.getDatabase(DATABASE).withWriteConcern(WriteConcern.W1);
      loadSeconds += Harness.seconds(() -> load(database, count));
      backUp(database);
      read();
      recover(database);
    }
  }

  /** Each collection has three indexes. Most have a few documents, and some have thousands. */
  private void load(MongoDatabase database, int count) {
    List<IndexModel> indexes =
        Stream.of("a", "b", "c").map(it -> new IndexModel(new Document(it, 1))).toList();
    for (; collections < count; collections++) {
      MongoCollection<Document> tenant = tenant(database, collections);
      tenant.createIndexes(indexes);
      int documents = collections == 0 ? 1000 : (int) Math.min(5000, 3 / random.nextDouble());
      tenant
          .withWriteConcern(collections % 10 == 9 ? WriteConcern.W3 : WriteConcern.W1)
          .insertMany(IntStream.range(0, documents).mapToObj(this::document).toList());
    }
  }

  private Document document(int id) {
    return new Document("_id", id)
        .append("a", random.nextInt())
        .append("b", random.nextDouble())
        .append("c", Long.toHexString(random.nextLong()))
        .append("text", "x".repeat(random.nextInt(500)));
  }

  private static MongoCollection<Document> tenant(MongoDatabase database, int number) {
    return database.getCollection("tenant" + number);
  }

  /** A client makes 50 updates a second, in all collections by turns. */
  private void backUp(MongoDatabase database) throws Exception {
    ReferenceSet set = set();
    try (ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor()) {
      AtomicInteger next = new AtomicInteger();
      Bson change = Updates.combine(Updates.inc("a", 1), Updates.inc("b", 1));
      var _ =
          writer.scheduleWithFixedDelay(
              () ->
                  tenant(database, next.incrementAndGet() % collections)
                      .updateOne(Filters.eq(0), change),
              0,
              20,
              TimeUnit.MILLISECONDS);
      double bare = bareLock();
      Instant begun = Instant.now();
      timings.against("Loading the data", loadSeconds);
      timings.add("A base backup", () -> inPods(set::backUp));
      timings.against("A bare `fsync` lock", bare);
      timings.add("Its lock", () -> new Timings.Use(lockSeconds(begun), 0));
    }
    timings.against("Loading the data", loadSeconds);
    timings.add("Its restore test", () -> inPods(set::testRestore));
  }

  /** Two checkpoints precede it, as in a base backup. */
  private double bareLock() throws Exception {
    String secondary = "mongo-2";
    try (MongoClient member = set().connectAsMember(secondary)) {
      MongoDatabase admin = member.getDatabase("admin");
      admin.runCommand(new Document("fsync", 1));
      admin.runCommand(new Document("fsync", 1));
      return Harness.seconds(() -> {
        admin.runCommand(new Document("fsync", 1).append("lock", true));
        admin.runCommand(new Document("fsyncUnlock", 1));
      });
    }
  }

  private double lockSeconds(Instant since) throws Exception {
    return set()
        .backupLogs(since)
        .flatMap(it -> Pattern.compile("was locked for (\\d+) ms").matcher(it).results())
        .mapToDouble(it -> Long.parseLong(it.group(1)) / 1000.0)
        .sum();
  }

  /** The memory is that of all backup processes in the namespace, with their restic and mongod. */
  private Timings.Use inPods(Harness.Deed deed) throws Exception {
    var pods = set().cluster().kubernetes().pods().inNamespace(NAMESPACE);
    double[] seconds = new double[1];
    Footprint most =
        Footprint.during(
            () -> BackupProcess.in(pods.list().getItems().stream()),
            () -> seconds[0] = Harness.seconds(deed));
    return new Timings.Use(seconds[0], most.together());
  }

  private void read() throws Exception {
    timings.against(
        "`kubectl get pods`",
        Timings.median(Timings.command("kubectl get pods -n", NAMESPACE, kubeconfig)).seconds());
    for (String line : List.of("--help", "version", "completion bash", "admission-policy")) {
      timings.add(
          "`%s`".formatted(line), () -> Timings.median(Timings.command("./setkeeper " + line)));
    }
    for (String line :
        List.of(
            "status",
            "status --direct",
            "explain",
            "history",
            "advise",
            "uri",
            "connect -- true",
            "backup list",
            "backup log",
            "upgrade --to=8.3 --mongodb-image=mongo:8.3 --dry-run",
            "resize --storage=200Gi --dry-run",
            "spread --dry-run",
            "maintain --dry-run",
            "rotate key-file --dry-run",
            "rotate password --dry-run",
            "rotate certificates --dry-run",
            "rotate backup-password --dry-run",
            "tls off --dry-run",
            "auth off --dry-run",
            "rehearse --dry-run")) {
      timings.add(name(line), () -> Timings.median(setkeeper(line)));
    }
    try (Pages pages = new Pages(timings, kubeconfig)) {
      pages.detail("set", NAMESPACE, ReferenceSet.NAME);
      pages.accidents(NAMESPACE, ReferenceSet.NAME);
    }
  }

  private void recover(MongoDatabase database) throws Exception {
    MongoCollection<Document> first = tenant(database, 0).withWriteConcern(WriteConcern.MAJORITY);
    String since = "--since=@" + Instant.now().getEpochSecond();
    timings.against(
        "The `updateMany`",
        Harness.seconds(
            () -> first.updateMany(Filters.empty(), Updates.set("text", "" + collections))));
    timings.add(
        "`undo` of 1,000 documents",
        () -> {
          String log = Command.run(setkeeper("backup log " + since).toArray(String[]::new));
          String event =
              Pattern.compile("undo (update:\\S+)")
                  .matcher(log)
                  .results()
                  .findFirst()
                  .orElseThrow()
                  .group(1);
          return Timings.once(setkeeper("undo " + event + " --yes"));
        });

    timings.against("Loading the data", loadSeconds);
    String copy =
        "restore --collection=%s.tenant0 --as=%<s.copy%d --to=latest"
            .formatted(DATABASE, collections);
    timings.add("`restore --collection`", () -> Timings.once(setkeeper(copy)));
    String into = NAMESPACE + "-" + collections;
    timings.add(
        "`restore`",
        () -> {
          try {
            Timings.Use use =
                Timings.once(setkeeper("restore --to=latest --backups=off --into=" + into));
            checkRestored(database, into);
            return use;
          } finally {
            set().cluster().delete(into);
          }
        });
    timings.add("`replace`", () -> Timings.once(setkeeper("replace pod/mongo-1")));
  }

  private void checkRestored(MongoDatabase original, String namespace) throws Exception {
    try (MongoClient restored = RecoveryData.connect(set().mountSecret(namespace))) {
      Document stats = new Document("dbStats", 1);
      for (String field : List.of("collections", "objects")) {
        Object found = restored.getDatabase(DATABASE).runCommand(stats).get(field);
        if (!found.equals(original.runCommand(stats).get(field))) {
          throw new IllegalStateException("the restored set has %s %s".formatted(found, field));
        }
      }
    }
  }

  private List<String> setkeeper(String line) {
    String[] parts = line.split("(?= -- )|$", 2);
    return Timings.command(
        "./setkeeper %s -n %s %s%s".formatted(parts[0], NAMESPACE, kubeconfig, parts[1]));
  }

  private static String name(String line) {
    return "`%s`".formatted(line.replaceAll(" --\\w+=\\S+", ""));
  }

  @Override
  public void close() throws Exception {
    if (running.isPresent()) {
      running.get().cluster().delete(NAMESPACE);
      running.get().cluster().close();
    }
    bucket.ifPresent(S3Bucket::close);
  }
}
