import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import org.bson.Document;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A benchmark for archive, copy and restore, beside mongodump and mongorestore.
 *
 * <p>Run it on Linux from a built checkout with JDK 25, and with restic, mongodump and mongorestore
 * on the PATH: {@code java -cp 'cli/target/dist/lib/*' tests/benchmarks/Backups.java --mongod PATH
 * [--megabytes 20,80,320]}.
 *
 * <p>Each size gets a sandbox with three members. It is filled with documents of 1 kB of random
 * hexadecimal digits, with two more indexes, while the oplog is archived. Then the copy of the
 * empty set is deleted and the backup process is restarted, so that it makes a full copy at once. A
 * client writes during the copy and during the dump. Both restores end when three members have the
 * data: {@code setkeeper restore} also creates them, and mongorestore gets them ready and empty.
 */
public final class Backups {
  private static final String POD = "mongo-2";
  private static final int BATCH = 1000;

  private final Harness harness = new Harness(2000);
  private final Sandbox sandbox;
  private final Map<String, List<Double>> table;
  private final Path repository;
  private final String uri;

  private Backups(Sandbox sandbox, String mongod, Map<String, List<Double>> table)
      throws Exception {
    this.sandbox = sandbox;
    this.table = table;
    repository = sandbox.folder().resolve("backups");
    uri =
        lastUri(
            sandbox.setkeeper("up", "--detach", "--mongod=" + mongod, "--backup=" + repository));
    awaitArchived(0);
  }

  public static void main(String[] args) throws Exception {
    System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "off");
    Map<String, List<Double>> table = new LinkedHashMap<>();
    String[] sizes = Harness.option(args, "--megabytes", "20,80,320").split(",");
    for (String size : sizes) {
      try (Sandbox sandbox = new Sandbox("backups")) {
        Backups backups = new Backups(sandbox, Harness.option(args, "--mongod", "8.0"), table);
        backups.archive(Integer.parseInt(size));
        backups.copyAndDump();
        backups.restore();
      }
    }
    System.out.printf(
        "%n| | %s MB |%n|---%s|%n", String.join(" MB | ", sizes), "|---".repeat(sizes.length));
    table.forEach(
        (figure, values) -> {
          System.out.print("| " + figure);
          values.forEach(value -> System.out.printf(Locale.ROOT, " | %.2f", value));
          System.out.println(" |");
        });
  }

  private void archive(int megabytes) throws Exception {
    ProcessHandle process = process();
    Duration before = process.info().totalCpuDuration().orElseThrow();
    note("writing the documents (s)", Harness.seconds(() -> fill(megabytes)));
    long written = Instant.now().getEpochSecond();
    note("archive: last write → restorable (s)", Harness.seconds(() -> awaitArchived(written)));
    Duration used = process.info().totalCpuDuration().orElseThrow().minus(before);
    note("archive: processor time, without restic's (s)", used.toMillis() / 1e3);
    note(
        "archive: size of the repository (MB)",
        Long.parseLong(run("du", "-sb", repository.toString()).split("\\s")[0]) / 1e6);
    note("archive: memory of the process (MiB)", NodeProcesses.rss(process.pid()));
  }

  private void fill(int megabytes) {
    Random random = new Random(1);
    byte[] text = new byte[470];
    try (MongoClient client = MongoClients.create(uri + "&w=3")) {
      MongoCollection<Document> orders = client.getDatabase("shop").getCollection("orders");
      orders.createIndex(new Document("customer", 1));
      orders.createIndex(new Document("sum", 1));
      for (int i = 0; i < megabytes; i++) {
        List<Document> batch = new ArrayList<>();
        while (batch.size() < BATCH) {
          random.nextBytes(text);
          batch.add(
              new Document("customer", random.nextInt())
                  .append("sum", random.nextDouble())
                  .append("text", HexFormat.of().formatHex(text)));
        }
        orders.insertMany(batch);
      }
    }
  }

  private void copyAndDump() throws Exception {
    for (JsonNode snapshot : JsonMapper.shared().readTree(restic("snapshots", "--json"))) {
      if (snapshot.path("tags").toString().contains("copy=")) {
        restic("forget", snapshot.path("id").asString());
      }
    }

    try (Writer writer = new Writer(uri, 50)) {
      ProcessHandle process = restart(process());
      long begun = Instant.now().getEpochSecond();
      Strain copying =
          Strain.during(
              uri,
              writer,
              process,
              () -> {
                awaitArchived(begun);
                // The process opens each copy with a mongod.
                harness.await("an idle process", () -> process.children().findAny().isEmpty());
              });
      List<String> log = sandbox.setkeeper("logs", POD, "-c", "backup").lines().toList();
      double copy =
          Duration.between(time(line(log, "A copy is due")), time(line(log, "Saved a copy")))
                  .toMillis()
              / 1e3;
      note("copy: due → saved (s)", copy);
      note(
          "copy: the member is locked (s)",
          Long.parseLong(line(log, "locked for").replaceAll(".* (\\d+) ms", "$1")) / 1e3);
      note("copy", copying);
      note("copy: most memory, with restic and the mongod that opens it (MiB)", copying.memory());
      Strain dumping =
          Strain.during(
              uri,
              writer,
              process,
              () ->
                  run(
                      "mongodump",
                      "--uri=" + uri,
                      "--readPreference=secondary",
                      "--oplog",
                      "--gzip",
                      dump()));
      note("mongodump --oplog --gzip (s)", dumping.seconds());
      note("mongodump", dumping);
      note("copy ÷ mongodump", copy / dumping.seconds());
    }
  }

  private void restore() throws Exception {
    String second = Instant.ofEpochSecond(archived()).toString();
    long begun = System.nanoTime();
    String restored = lastUri(sandbox.setkeeper("restore", "--to", second));
    double ours = (System.nanoTime() - begun) / 1e9;
    note("setkeeper restore (s)", ours);
    try (MongoClient client = MongoClients.create(restored + "&w=3")) {
      List.of("shop", "figures").forEach(name -> client.getDatabase(name).drop());
    }
    double theirs =
        Harness.seconds(
            () -> run("mongorestore", "--uri=" + restored, "--oplogReplay", "--gzip", dump()));
    note("mongorestore (s)", theirs);
    note("restore ÷ mongorestore", ours / theirs);
    note(
        "load of the machine", ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
  }

  private String dump() {
    return "--archive=" + sandbox.folder().resolve("dump");
  }

  private JsonNode status() throws IOException {
    return JsonMapper.shared().readTree(sandbox.setkeeper("status", "-o", "json"));
  }

  private long archived() throws IOException {
    return status().at("/backup/restorable/to").asLong(-1);
  }

  private void awaitArchived(long second) throws Exception {
    harness.await("the archive", () -> archived() >= second);
  }

  private ProcessHandle process() throws IOException {
    return status()
        .path("processes")
        .valueStream()
        .filter(
            it ->
                it.path("pod").asString().equals(POD)
                    && it.path("container").asString().equals("backup"))
        .findFirst()
        .flatMap(it -> ProcessHandle.of(it.path("pid").asLong()))
        .orElseThrow();
  }

  /** Kills a container's process and returns its successor, sooner than {@code status} could. */
  private ProcessHandle restart(ProcessHandle old) throws Exception {
    ProcessHandle server = old.parent().orElseThrow();
    List<ProcessHandle> before = server.children().toList();
    Supplier<Optional<ProcessHandle>> next =
        () ->
            server
                .children()
                .filter(it -> !before.contains(it))
                .filter(it -> it.info().commandLine().orElse("").contains("jvm/backup"))
                .findAny();
    old.destroyForcibly();
    harness.await("another process", () -> next.get().isPresent());
    return next.get().orElseThrow();
  }

  private void note(String during, Strain strain) {
    note(during + ": longest stall of the writer (s)", strain.stall());
    note(during + ": largest lag of a member (s)", strain.lag());
  }

  private void note(String figure, double value) {
    harness.note(figure, value);
    table.computeIfAbsent(figure, _ -> new ArrayList<>()).add(value);
  }

  private static String lastUri(String said) {
    return line(said.lines().toList(), "mongodb://");
  }

  private static String line(List<String> lines, String part) {
    return lines.reversed().stream()
        .filter(it -> it.contains(part))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(String.join("\n", lines)));
  }

  private static LocalDateTime time(String logged) {
    return LocalDateTime.parse(logged.replaceFirst("(\\S+) (\\S+) .*", "$1T$2"));
  }

  private String restic(String verb, String argument) throws Exception {
    return run(
        "restic",
        "--no-cache",
        "--repo=" + repository,
        "--password-file=" + repository.resolve("password"),
        verb,
        argument);
  }

  private static String run(String... command) throws Exception {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IllegalStateException(command[0] + ": " + said);
    }
    return said;
  }
}
