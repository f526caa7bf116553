import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.BulkWriteOptions;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.UpdateOneModel;
import com.mongodb.client.model.Updates;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.bson.Document;
import org.bson.conversions.Bson;

/**
 * A benchmark for {@code undo} beside a client's {@code bulkWrite}, and for {@code restore
 * --collection} beside little and much other data.
 *
 * <p>Run it like {@link Recovery}: {@code e2e/cluster enter java -cp 'cli/target/dist/lib/*'
 * tests/benchmarks/Undo.java [--megabytes 1000] [--ballast 10000] [--mongod-image IMAGE]}. With
 * {@code --ballast}, it compares the restores beside a tenth of these megabytes and beside all of
 * them, which takes about three times as much disk. If that leaves less than the node's reserve,
 * set {@code SETKEEPER_RESTORE_ANYWAY=true}.
 */
public final class Undo {
  private static final int WRONG = 50_000;
  private static final Bson SOME = Filters.lt("_id", WRONG);

  private final Figures figures;
  private final ReferenceSet reference;
  private final BackedUpSet set;
  private final RecoveryData data;
  private final MongoClient client;
  private final MongoCollection<Document> orders;

  private Undo(Figures figures, ReferenceSet reference, RecoveryData data, MongoClient client) {
    this.figures = figures;
    this.reference = reference;
    this.set = new BackedUpSet(reference.harness(), reference.cluster(), 3);
    this.data = data;
    this.client = client;
    this.orders =
        RecoveryData.collection(client, RecoveryData.ORDERS)
            .withWriteConcern(WriteConcern.MAJORITY);
  }

  public static void main(String[] args) throws Exception {
    Figures figures = new Figures();
    int ballast = Integer.parseInt(Harness.option(args, "--ballast", "0"));
    int megabytes = ballast > 0 ? 1 : Integer.parseInt(Harness.option(args, "--megabytes", "1000"));
    figures.column(Math.max(megabytes, ballast) + " MB");
    Harness harness = new Harness(1000);
    Path directory = Files.createTempDirectory("setkeeper-figures-");
    try (ClusterSet cluster = new ClusterSet(harness, args);
        S3Bucket bucket = new S3Bucket(directory.resolve("s3"))) {
      ReferenceSet reference = new ReferenceSet(harness, cluster, directory.resolve("set"));
      cluster.inNamespace(
          "undo-" + ProcessHandle.current().pid(),
          () -> {
            reference.create(
                bucket.credentials(),
                Harness.option(args, "--mongod-image", "setkeeper/mongod:8.0"),
                it ->
                    it.getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .getFirst()
                        .getCommand()
                        .add("--oplogSize=2000"));
            var _ = reference.awaitHealthy();
            reference.suspendMaintenance();
            RecoveryData data =
                new RecoveryData(reference.mountSecret(), new SmallOrders(megabytes));
            try (MongoClient client = RecoveryData.connect(data.secret())) {
              new Undo(figures, reference, data, client).run(ballast);
            }
          });
    } finally {
      Harness.delete(directory);
    }
    figures.print();
    System.exit(figures.hasFailures() ? 1 : 0);
  }

  private void run(int ballast) {
    figures.part("load", data::load);
    if (ballast == 0) {
      figures.part("backup", this::backUp);
      figures.part("undo", this::underAWriter);
      return;
    }
    figures.part("a tenth", () -> addBallast(ballast / 10));
    figures.part("small", this::restoreCoupons);
    figures.part("the rest", () -> addBallast(ballast - ballast / 10));
    figures.part("large", this::restoreCoupons);
    figures.compare("restore --collection (s)", "large", "small");
  }

  /** The writer makes 100 scattered updates a second, one in ten to an order of the accident. */
  private void underAWriter() throws Exception {
    Random random = new Random(4);
    try (ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor()) {
      MongoCollection<Document> quick = orders.withWriteConcern(WriteConcern.W1);
      var _ =
          writer.scheduleAtFixedRate(
              () -> quick.updateOne(Filters.eq(random.nextInt(10 * WRONG)), Updates.inc("paid", 1)),
              0,
              10,
              TimeUnit.MILLISECONDS);
      List<UpdateOneModel<Document>> updates =
          IntStream.range(0, WRONG)
              .mapToObj(it ->
                  new UpdateOneModel<Document>(Filters.eq(it), Updates.set("state", "open " + it)))
              .toList();
      double bulkWrite =
          Harness.seconds(() -> orders.bulkWrite(updates, new BulkWriteOptions().ordered(false)));
      figures.note("bulkWrite of 50,000 updateOne (s)", bulkWrite);

      double soon = undo(accident());
      figures.note("from the members (s)", soon);
      figures.note("from the members ÷ bulkWrite", soon / bulkWrite);

      String event = accident();
      // The accident is five minutes old in real life, and archived.
      set.awaitArchived(Instant.now());
      forgetOldVersions();
      double late = undo(event);
      figures.note("from the backups (s)", late);
      double restore =
          Harness.seconds(() ->
              setkeeper("restore", "--collection=mongo.orders", "--missing", "--to=" + event));
      figures.note("restore --collection --missing of the orders (s)", restore);
      figures.note("the additional time ÷ that restore", (late - soon) / restore);
    }
  }

  /** Returns the event in the command that {@code backup log} prints. */
  private String accident() throws Exception {
    // It must not be a part of the previous burst.
    Thread.sleep(7_000);
    String since = "--since=@" + Instant.now().getEpochSecond();
    orders.updateMany(SOME, Updates.set("state", "cancelled"));
    String[] log = new String[1];
    reference
        .harness()
        .await(
            "the event",
            () -> {
              log[0] = set.setkeeper("backup", "log", since);
              return log[0].contains("50,000 documents updated");
            });
    System.err.print(log[0]);
    return Pattern.compile("setkeeper undo (update:\\S+)")
        .matcher(log[0])
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  private double undo(String event) throws Exception {
    double seconds = Harness.seconds(() -> setkeeper("undo", event, "--yes"));
    Bson isRight =
        Document.parse("{$expr: {$eq: ['$state', {$concat: ['open ', {$toString: '$_id'}]}]}}");
    if (orders.countDocuments(Filters.and(SOME, isRight)) != WRONG) {
      throw new IllegalStateException("not all orders are reverted");
    }
    return seconds;
  }

  private void forgetOldVersions() throws Exception {
    for (Pod pod : reference.pods()) {
      if (pod.getMetadata().getName().matches("mongo-\\d")) {
        try (MongoClient member = reference.connectAsMember(pod.getMetadata().getName())) {
          member
              .getDatabase("admin")
              .runCommand(
                  Document.parse("{setParameter: 1, minSnapshotHistoryWindowInSeconds: 5}"));
        }
      }
    }
    Thread.sleep(2_000);
  }

  /** The time does not include a wait for the archive. */
  private void restoreCoupons() throws Exception {
    backUp();
    Instant target = Instant.now();
    set.awaitArchived(target);
    data.dropCoupons();
    figures.note(
        "restore --collection (s)",
        Harness.seconds(
            () -> setkeeper("restore", "--collection=mongo.coupons", "--to=" + target)));
    data.checkCoupons();
  }

  /** Documents of 100 kB, which compress about as well as the orders. */
  private void addBallast(int megabytes) {
    MongoCollection<Document> scans =
        RecoveryData.collection(client, "scans").withWriteConcern(WriteConcern.W3);
    Random random = new Random(megabytes);
    for (int done = 0; done < megabytes; done += 10) {
      scans.insertMany(IntStream.range(0, 100).mapToObj(_ -> scan(random)).toList());
    }
  }

  private static Document scan(Random random) {
    byte[] bytes = new byte[40_000];
    random.nextBytes(bytes);
    return new Document("image", Arrays.copyOf(bytes, 100_000));
  }

  private void backUp() throws Exception {
    reference.backUp();
    set.awaitIdle();
  }

  private void setkeeper(String... arguments) throws Exception {
    System.err.print(set.setkeeper(arguments));
  }
}
