import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.Document;

/**
 * A benchmark for what applications see when the primary dies, hangs, or has a bad disk.
 *
 * <p>PyMongo and Node.js write 20 kB documents to a {@link ReferenceSet}, with the connection
 * Secret as it is, and to a {@link BareStatefulSet}. The primaries of both sets are on the same
 * node, and get each fault at the same time. The figures include the recovery after the fault.
 *
 * <p>Its options are {@code --faults} with some of {@code
 * node,process,freeze,stall,slow,block,crash,delete} (by default the first four), {@code --runs N}
 * (1), {@code --seconds N} for the length of a fault (40), {@code --slow-seconds N} for the longest
 * wait for another primary on a slow disk (180), and {@code --mongod-image IMAGE}. It needs what
 * {@link DeadNode} needs, which compares drivers and their options. A set limits its failovers for
 * disks to two an hour, so measure at most two disk faults with one command.
 */
public final class PrimaryFaults {
  private static final long ASK_MILLIS = 1000;
  private static final int DOCUMENT_BYTES = 20_000;
  private static final int WARM_UP_WRITES = 10;

  /** The time over which a write rate is measured. */
  private static final Duration RATE_WINDOW = Duration.ofSeconds(5);

  private static final String DEFAULT_FAULTS = "node,process,freeze,stall";
  private static final String OURS = "Setkeeper";
  private static final String BARE = "bare mongods";

  private enum Fault {
    NODE("dead node"),
    PROCESS("hung process"),
    FREEZE("stalled disk (writes)"),
    STALL("stalled disk (reads and writes)"),
    SLOW("slow disk"),
    BLOCK("hung device behind the page cache"),
    CRASH("crashed process"),
    DELETE("deleted pod");

    private final String title;

    Fault(String title) {
      this.title = title;
    }

    /** The name in {@code --faults}, and of a disk's fault in {@code e2e/cluster disk}. */
    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** One of the two sets during one fault, with the pod that gets the fault. */
  private record Side(
      String name,
      ClusterSet cluster,
      String pod,
      MongoClient observer,
      Map<String, DriverClient> clients)
      implements AutoCloseable {

    void startClients(String uri) throws Exception {
      clients.put(
          "PyMongo", DriverClient.script("python-current", "write.py", uri, DOCUMENT_BYTES));
      clients.put("Node.js", DriverClient.script("node", "write.js", uri, DOCUMENT_BYTES));
    }

    MongoDatabase database() {
      return observer.getDatabase(ReferenceSet.NAME);
    }

    boolean hasAnotherPrimary() {
      return !primary(observer).startsWith(pod + ".");
    }

    PodResource resource() {
      return cluster.kubernetes().pods().inNamespace(cluster.namespace()).withName(pod);
    }

    int restarts() {
      return resource().get().getStatus().getContainerStatuses().stream()
          .filter(it -> it.getName().equals("mongo"))
          .mapToInt(ContainerStatus::getRestartCount)
          .sum();
    }

    @Override
    public void close() {
      clients.values().forEach(DriverClient::stop);
      observer.close();
    }
  }

  private final Harness harness;
  private final ReferenceSet reference;
  private final BareStatefulSet bare;
  private final Path secret;
  private final Duration length;
  private final Duration longestSlow;

  private PrimaryFaults(ReferenceSet reference, BareStatefulSet bare, String[] args)
      throws Exception {
    this.harness = reference.harness();
    this.reference = reference;
    this.bare = bare;
    secret = reference.mountSecret();
    length = Duration.ofSeconds(Long.parseLong(Harness.option(args, "--seconds", "40")));
    longestSlow = Duration.ofSeconds(Long.parseLong(Harness.option(args, "--slow-seconds", "180")));
  }

  public static void main(String[] args) throws Exception {
    int runs = Integer.parseInt(Harness.option(args, "--runs", "1"));
    List<Fault> faults =
        Stream.of(Harness.option(args, "--faults", DEFAULT_FAULTS).split(","))
            .map(word -> Fault.valueOf(word.toUpperCase(Locale.ROOT)))
            .toList();
    String image = Harness.option(args, "--mongod-image", "setkeeper/mongod:8.0");
    Harness harness = new Harness(ASK_MILLIS);
    Path directory = Files.createTempDirectory("setkeeper-figures-");
    try (ClusterSet ours = new ClusterSet(harness, args);
        ClusterSet other = new ClusterSet(harness, args);
        S3Bucket bucket = new S3Bucket(directory.resolve("s3"))) {
      ReferenceSet reference = new ReferenceSet(harness, ours, directory.resolve("set"));
      BareStatefulSet bare = new BareStatefulSet(harness, other);
      Harness.Deed measureAll =
          () -> {
            reference.create(bucket, image, "--storage-class=sized");
            bare.createLike(ours.statefulSet().get());
            PrimaryFaults benchmark = new PrimaryFaults(reference, bare, args);
            for (int run = 1; run <= runs; run++) {
              for (Fault fault : faults) {
                benchmark.measure(fault);
              }
            }
          };
      ours.inNamespace("figures-faults", () -> other.inNamespace("figures-bare", measureAll));
    } finally {
      Harness.delete(directory);
      harness.print();
    }
  }

  private void measure(Fault fault) throws Exception {
    MongoClient observer = MongoClients.create(FailoverSettings.from(secret).build());
    String primary = primary(observer);
    String node = reference.nodeOf(primary);
    String pod = primary.substring(0, primary.indexOf('.'));
    try (Side ours = new Side(OURS, reference.cluster(), pod, observer, new LinkedHashMap<>());
        Side other =
            new Side(
                BARE,
                bare.cluster(),
                bare.movePrimaryTo(node),
                MongoClients.create(bare.uri()),
                new LinkedHashMap<>())) {
      List<Side> sides = List.of(ours, other);
      ours.startClients(Files.readString(secret.resolve("uri")));
      other.startClients(bare.uri());
      awaitWrites(sides);
      TimeUnit.NANOSECONDS.sleep(RATE_WINDOW.toNanos());
      int restarts = ours.restarts();
      System.err.printf("%s: %s on %s%n", fault.title, pod, node);

      long since = System.nanoTime();
      try (Repair _ = new Repair(repairOf(fault, node, sides))) {
        inject(fault, node, sides);
        if (fault == Fault.SLOW) {
          watchTheSlowDisk(sides, since);
        } else {
          TimeUnit.NANOSECONDS.sleep(length.toNanos());
        }
      }
      awaitWrites(sides);
      reference.cluster().awaitRollout();
      reference.awaitHealthy();
      bare.cluster().mongods().awaitHealthy(3);

      for (Side side : sides) {
        side.clients()
            .forEach((driver, client) -> {
              note(fault, side, driver + ": longest stall (s)", client.longestStall(since));
              client.stop();
            });
      }
      sides.forEach(side -> noteWrites(fault, side));
      note(fault, ours, "restarts of mongod", ours.restarts() - restarts);
    }
  }

  /** The end of a fault, which also runs if the benchmark is interrupted. */
  private static final class Repair implements AutoCloseable {
    private final Harness.Deed deed;
    private final Thread hook;

    Repair(Harness.Deed deed) {
      this.deed = deed;
      hook =
          new Thread(
              new FutureTask<>(() -> {
                deed.run();
                return true;
              }));
      Runtime.getRuntime().addShutdownHook(hook);
    }

    @Override
    public void close() throws Exception {
      deed.run();
      Runtime.getRuntime().removeShutdownHook(hook);
    }
  }

  private static void inject(Fault fault, String node, List<Side> sides) throws Exception {
    switch (fault) {
      case NODE -> ElectionTimeouts.workers("off", node);
      case PROCESS -> signal("STOP", mongods(sides));
      case CRASH -> signal("KILL", mongods(sides));
      case DELETE -> sides.forEach(side -> side.resource().delete());
      case FREEZE, STALL, SLOW, BLOCK -> {
        List<String> command = new ArrayList<>(List.of("e2e/cluster", "disk", fault.word()));
        sides.forEach(side -> command.add(side.cluster().namespace() + "/" + side.pod()));
        Command.run(command.toArray(String[]::new));
      }
    }
  }

  private static Harness.Deed repairOf(Fault fault, String node, List<Side> sides)
      throws Exception {
    return switch (fault) {
      case NODE -> () -> ElectionTimeouts.workers("on", node);
      case PROCESS -> {
        List<ProcessHandle> mongods = mongods(sides);
        yield () -> signal("CONT", mongods);
      }
      case CRASH, DELETE -> () -> {};
      case FREEZE, STALL, SLOW, BLOCK -> () -> Command.run("e2e/cluster", "disk", "heal");
    };
  }

  /** The mongods of the pods. A container also has the processes of its probes. */
  private static List<ProcessHandle> mongods(List<Side> sides) throws Exception {
    List<ProcessHandle> mongods = new ArrayList<>();
    for (Side side : sides) {
      mongods.add(
          side.cluster().processes(side.pod(), "mongo").stream()
              .flatMap(id -> ProcessHandle.of(id).stream())
              .filter(it -> it.info().command().orElse("").endsWith("/mongod"))
              .findFirst()
              .orElseThrow());
    }
    return mongods;
  }

  private static void signal(String name, List<ProcessHandle> processes) throws Exception {
    for (ProcessHandle process : processes) {
      if (process.isAlive()) {
        Command.run("kill", "-" + name, String.valueOf(process.pid()));
      }
    }
  }

  /** Waits until the reference set has another primary, and notes the write rates of both sets. */
  private void watchTheSlowDisk(List<Side> sides, long since) throws Exception {
    Side ours = sides.getFirst();
    harness.await(
        "another primary",
        longestSlow.plusMinutes(1),
        () -> ours.hasAnotherPrimary() || System.nanoTime() - since > longestSlow.toNanos());
    long changed = System.nanoTime();
    if (ours.hasAnotherPrimary()) {
      note(Fault.SLOW, ours, "time until the primary changes (s)", (changed - since) / 1e9);
    }
    // The first window lets the drivers find the new primary.
    TimeUnit.NANOSECONDS.sleep(2 * RATE_WINDOW.toNanos());
    long end = System.nanoTime();
    for (Side side : sides) {
      note(Fault.SLOW, side, "the primary has changed", side.hasAnotherPrimary() ? 1 : 0);
      noteRate(side, "before the fault", since - RATE_WINDOW.toNanos(), since);
      noteRate(side, "on the slow disk", since, changed);
      noteRate(side, "at the end of the fault", end - RATE_WINDOW.toNanos(), end);
    }
  }

  private void noteRate(Side side, String when, long from, long to) {
    double rate = side.clients().values().stream().mapToDouble(it -> it.rate(from, to)).sum();
    note(Fault.SLOW, side, "writes a second " + when, rate);
  }

  private void noteWrites(Fault fault, Side side) {
    var clients = side.clients().values();
    MongoDatabase database = side.database();
    note(fault, side, "failed writes", clients.stream().mapToInt(DriverClient::failures).sum());
    note(fault, side, "lost writes", clients.stream().mapToInt(it -> it.lost(database)).sum());
    note(
        fault,
        side,
        "doubled writes",
        clients.stream().mapToLong(it -> it.doubled(database)).sum());
  }

  private void note(Fault fault, Side side, String figure, double value) {
    harness.note("%s, %s, %s".formatted(fault.title, side.name(), figure), value);
  }

  private void awaitWrites(List<Side> sides) throws Exception {
    Map<DriverClient, Integer> before =
        sides.stream()
            .flatMap(side -> side.clients().values().stream())
            .collect(Collectors.toMap(client -> client, DriverClient::acknowledged));
    harness.await(
        "every client writes",
        () ->
            before.entrySet().stream()
                .allMatch(it -> it.getKey().acknowledged() >= it.getValue() + WARM_UP_WRITES));
  }

  /** The host name of the primary. */
  private static String primary(MongoClient client) {
    return client.getDatabase("admin").runCommand(new Document("hello", 1)).getString("me");
  }
}
