import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.bson.Document;

/**
 * Lines that a real mongod has logged, which can be repeated to make a large log quickly.
 *
 * @param slow those of the application's slow operations
 * @param other all others, which are mostly about connections
 */
record LogSample(List<String> slow, List<String> other) {
  static final int SHAPES = 40;

  private static final String COLLECTION = "orders";
  private static final String START = "{\"t\":{\"$date\":\"";
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSxxx");

  /** A longer write to a pipe could be mixed with one of mongod. */
  private static final int LONGEST_LINE = 4000;

  /** Lets clients connect, and run finds, updates and aggregations that lack indexes. */
  static void provoke(MongoClient primary, Callable<MongoClient> application) throws Exception {
    try (MongoClient client = application.call()) {
      orders(client)
          .insertMany(
              IntStream.range(0, 20_000)
                  .mapToObj(n -> new Document("customer", n % 500).append("total", n))
                  .toList());
    }
    MongoDatabase admin = primary.getDatabase("admin");
    admin.runCommand(new Document("profile", 0).append("slowms", 1));
    for (int shape = 0; shape < SHAPES; shape++) {
      try (MongoClient client = application.call()) {
        Document filter =
            new Document("field" + shape, "value " + shape)
                .append("total", new Document("$gte", shape));
        switch (shape % 4) {
          case 0 -> orders(client).updateMany(filter, Document.parse("{$inc: {views: 1}}"));
          case 1 ->
              orders(client)
                  .aggregate(
                      List.of(
                          new Document("$match", filter),
                          Document.parse("{$group: {_id: '$customer', sum: {$sum: '$total'}}}")))
                  .first();
          default -> orders(client).find(filter).sort(new Document("customer", 1)).first();
        }
      }
    }
    admin.runCommand(new Document("profile", 0).append("slowms", 100));
  }

  private static MongoCollection<Document> orders(MongoClient client) {
    return client.getDatabase(ReferenceSet.NAME).getCollection(COLLECTION);
  }

  /** Takes the lines from the first of those operations on. */
  static LogSample of(String log) {
    List<String> lines =
        log.lines()
            .filter(line -> line.startsWith(START) && line.length() < LONGEST_LINE)
            .dropWhile(line -> !isOfApplication(line))
            .toList();
    List<String> slow = lines.stream().filter(LogSample::isOfApplication).toList();
    List<String> other = lines.stream().filter(line -> !line.contains("\"Slow query\"")).toList();
    if (slow.size() < SHAPES || other.isEmpty()) {
      throw new IllegalStateException("the log has only " + slow.size() + " slow operations");
    }
    return new LogSample(slow, other);
  }

  private static boolean isOfApplication(String line) {
    return line.contains("\"Slow query\"")
        && line.contains("\"ns\":\"" + ReferenceSet.NAME + "." + COLLECTION + "\"")
        && line.contains("COLLSCAN");
  }

  /**
   * Repeats the lines with the present time. Half of the bytes are slow operations.
   *
   * @return their number
   */
  int write(OutputStream log, long bytes) throws Exception {
    long slowBytes = 0;
    long otherBytes = 0;
    int slowLines = 0;
    int otherLines = 0;
    while (slowBytes + otherBytes < bytes) {
      if (slowBytes <= otherBytes) {
        slowBytes += write(log, slow.get(slowLines++ % slow.size()));
      } else {
        otherBytes += write(log, other.get(otherLines++ % other.size()));
      }
    }
    return slowLines;
  }

  private static int write(OutputStream log, String line) throws Exception {
    String now = TIME.format(OffsetDateTime.now(ZoneOffset.UTC));
    String rest = line.substring(line.indexOf('"', START.length()));
    byte[] bytes = (START + now + rest + "\n").getBytes(StandardCharsets.UTF_8);
    log.write(bytes);
    return bytes.length;
  }
}
