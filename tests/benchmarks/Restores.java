import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * The figures of {@code setkeeper restore}, beside mongodump and mongorestore. Both restores end
 * with one member that has all documents and indexes. {@code setkeeper restore} also creates that
 * member, and mongorestore gets it running and empty.
 */
final class Restores {
  private final Harness harness;
  private final BackedUpSet set;
  private final Orders orders;
  private final Figures figures;
  private String namespace = "";
  private String restored = "";
  private double seconds;

  Restores(Harness harness, BackedUpSet set, Orders orders, Figures figures) {
    this.harness = harness;
    this.set = set;
    this.orders = orders;
    this.figures = figures;
  }

  /** Measures all three, and deletes the dump and the restored set. */
  void measure() throws Exception {
    namespace = "restored-" + Instant.now().getEpochSecond();
    Path dump = Files.createTempFile("setkeeper-figures-", ".dump");
    try {
      var _ =
          figures.part("setkeeper restore", this::restore)
              && figures.part("mongodump", () -> mongodump(dump))
              && figures.part("mongorestore", () -> mongorestore(dump));
    } finally {
      Files.delete(dump);
      set.cluster().kubernetes().namespaces().withName(namespace).delete();
    }
  }

  /** With {@code --to latest}, the time would include an upload of the oplog. */
  private void restore() throws Exception {
    set.awaitArchived(orders.written());
    Instant second = set.archived();
    Harness.Deed command =
        () -> {
          String said =
              set.setkeeper(
                  "restore",
                  "--to=" + second,
                  "--replicas=1",
                  "--backups=off",
                  "--into",
                  namespace);
          System.err.print(said);
          restored = said.lines().filter(line -> line.startsWith("mongodb://")).toList().getLast();
        };
    Footprint most =
        Footprint.during(
            () -> BackupProcess.in(set.pods(namespace).stream()),
            () -> seconds = Harness.seconds(command));
    checkDocuments();
    figures.note("until the set is healthy (s)", seconds);
    most.noteMemory(figures);
  }

  private void mongodump(Path dump) throws Exception {
    Strain strain =
        Strain.during(
            harness,
            set.uri(),
            Writer.NUMBERS,
            () ->
                Command.run(
                    "mongodump",
                    "--uri=" + set.uri(),
                    "--readPreference=secondary",
                    "--oplog",
                    "--archive=" + dump));
    figures.note("from a secondary, with --oplog (s)", strain.seconds());
    strain.note(figures);
    figures.note("size of the dump (MB)", Files.size(dump) / 1e6);
  }

  private void mongorestore(Path dump) throws Exception {
    try (MongoClient client = MongoClients.create(restored)) {
      List.of("shop", "figures").forEach(name -> client.getDatabase(name).drop());
    }
    double theirs =
        Harness.seconds(() ->
            Command.run("mongorestore", "--uri=" + restored, "--oplogReplay", "--archive=" + dump));
    checkDocuments();
    figures.note("into a running member (s)", theirs);
    figures.note("setkeeper restore ÷ mongorestore", seconds / theirs);
  }

  private void checkDocuments() {
    try (MongoClient client = MongoClients.create(restored)) {
      long found = Orders.count(client);
      if (found != orders.count()) {
        throw new IllegalStateException("%d of %d documents".formatted(found, orders.count()));
      }
    }
  }
}
