package io.setkeeper.status.advise;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.MongoCommandException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.vitals.WorkloadProbe;
import io.setkeeper.status.advise.SetSample.CollectionSample;
import io.setkeeper.status.advise.query.SlowLog;
import io.setkeeper.status.advise.query.SlowTotals;
import io.setkeeper.status.advise.query.SlowTotals.Measure;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.BareMongod;
import io.setkeeper.testkit.ClosedPort;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.bson.BsonDocument;
import org.bson.Document;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** A real mongod that logs every operation, with the advice about its database shop. */
final class AdvisedMongod implements AutoCloseable, Commands {
  private static final AdviceCommands COMMANDS =
      new AdviceCommands("shop", "mongo", "", "statefulset/shop", "", "", "", false);
  private static final Pattern PLACEHOLDER = Pattern.compile("<(?:n|(\\d+)(?:%(.*?)\\|(.*?))?)>");
  private static final Pattern HIDDEN = Pattern.compile("hideIndex\\(\"(.*)\"\\)");

  private final Path log;
  private final Background process;
  private final MongoClient client;
  private final MongoDatabase shop;
  private final WorkloadProbe probe = new WorkloadProbe(this);

  AdvisedMongod(Path directory) throws IOException {
    int port = ClosedPort.free();
    log = directory.resolve("log");
    process =
        BareMongod.start(
            directory.resolve("data"),
            port,
            "--logpath=" + log,
            "--slowms=-1",
            "--wiredTigerCacheSizeGB=0.25",
            "--setParameter=indexBuildMinAvailableDiskSpaceMB=0");
    client =
        MongoClients.create(
            "mongodb://127.0.0.1:%d/?serverSelectionTimeoutMS=180000".formatted(port));
    shop = client.getDatabase("shop");
  }

  MongoDatabase shop() {
    return shop;
  }

  /** Replaces a collection. reported-queries.yaml describes the template. */
  void fill(String collection, int count, String template) {
    Random random = new Random(1);
    shop.getCollection(collection).drop();
    shop.getCollection(collection)
        .insertMany(
            IntStream.range(0, count).mapToObj(n -> document(template, n, random)).toList());
  }

  private static Document document(String template, int number, Random random) {
    return Document.parse(
        PLACEHOLDER
            .matcher(template)
            .replaceAll(it -> {
              if (it.group(1) == null) {
                return String.valueOf(number);
              }
              int figure = Integer.parseInt(it.group(1));
              return it.group(2) == null
                  ? String.valueOf(random.nextInt(figure))
                  : it.group(random.nextInt(100) < figure ? 2 : 3);
            }));
  }

  /** Creates indexes of the collection c, and names those without a name by their specification. */
  void index(List<String> specifications) {
    index("c", specifications.stream().map(Document::parse).toList());
  }

  private void index(String collection, List<Document> indexes) {
    indexes.forEach(it -> it.putIfAbsent("name", it.toJson().replaceAll("\\W+", "_")));
    if (!indexes.isEmpty()) {
      shop.runCommand(new Document("createIndexes", collection).append("indexes", indexes));
    }
  }

  /** Runs commands, and returns their log as if each had taken nine seconds. */
  SlowLog run(String... commands) {
    return logOf(() -> {
      for (String command : commands) {
        Document reply = shop.runCommand(Document.parse(command));
        if (reply.containsKey("writeErrors")) {
          throw new AssertionError(command + " failed: " + reply);
        }
      }
    });
  }

  /** The same for a command that must fail. */
  SlowLog runFailing(String command) {
    return logOf(() ->
        assertThatThrownBy(() -> shop.runCommand(Document.parse(command)))
            .isInstanceOf(MongoCommandException.class));
  }

  private SlowLog logOf(Runnable commands) {
    try (InputStream in = start()) {
      commands.run();
      String lines =
          new String(in.readAllBytes(), UTF_8)
              .replaceAll("\"durationMillis\":\\d+", "\"durationMillis\":9000")
              // The indexes that exist are older than these operations.
              .replaceAll("\"\\$date\":\"2\\d{3}-\\d\\d-\\d\\d", "\"\\$date\":\"2999-01-01");
      return SlowLog.read(new ByteArrayInputStream(lines.getBytes(UTF_8)), "shop-0", Instant.EPOCH);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private InputStream start() throws IOException {
    shop.runCommand(new Document("ping", 1));
    InputStream in = Files.newInputStream(log);
    in.skipNBytes(Files.size(log));
    return in;
  }

  /** The documents or keys that a command examines, whichever are more. */
  long examined(String command) {
    SlowTotals totals = run(command).shapes().getFirst().totals();
    return Math.max(totals.get(Measure.DOCS_EXAMINED), totals.get(Measure.KEYS_EXAMINED));
  }

  /** The advice for a log, after a week without other queries. */
  Advice advise(SlowLog slow) {
    List<CollectionSample> collections = new ArrayList<>();
    for (JsonNode entry : parsed(probe.collections("shop"))) {
      String name = Json.text(entry, "name");
      collections.add(
          new CollectionSample(
              "shop." + name,
              entry,
              Json.parse(probe.sizes("shop", name)),
              parsed(probe.indexes("shop", name)),
              parsed(probe.multikey("shop", name)),
              List.of()));
    }
    return advise(List.of(), Map.of("shop-0", slow), collections);
  }

  /** The advice from the counters alone, while a command is repeated. */
  Advice adviseByCounters(String command) {
    List<JsonNode> statuses = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      IntStream.range(0, 50).forEach(_ -> shop.runCommand(Document.parse(command)));
      statuses.add(Json.parse(probe.status()).put("uptimeMillis", 1000 * i));
    }
    JsonNode none = MissingNode.getInstance();
    ServerSample server =
        new ServerSample(
            "shop-0",
            COMMANDS,
            statuses,
            none,
            none,
            false,
            Duration.ZERO,
            false,
            List.of(),
            List.of());
    return advise(List.of(server), Map.of(), List.of());
  }

  private static Advice advise(
      List<ServerSample> servers, Map<String, SlowLog> logs, List<CollectionSample> collections) {
    SetSample set =
        new SetSample(COMMANDS, 1, servers, logs, collections, Map.of(), List.of(), List.of());
    return new AdviceRules(
            List.of(set), true, Instant.EPOCH, Instant.now().plus(Duration.ofDays(8)))
        .advise("statefulset/shop");
  }

  /** Does what the commands of a finding do. */
  void follow(Advice.Finding finding) {
    String collection = finding.diagnostic().object().replace("collection/shop.", "");
    for (String command : finding.commands()) {
      Matcher hidden = HIDDEN.matcher(command);
      if (hidden.find()) {
        shop.runCommand(
            new Document("collMod", collection)
                .append("index", new Document("name", hidden.group(1)).append("hidden", true)));
      } else {
        Advice.Index index = finding.index().orElseThrow();
        index(
            collection,
            List.of(
                Document.parse(index.options().toString())
                    .append("key", Document.parse(index.key().toString()))));
      }
    }
  }

  private static List<JsonNode> parsed(List<String> documents) {
    return documents.stream().<JsonNode>map(Json::parse).toList();
  }

  @Override
  public BsonDocument ask(String database, BsonDocument command) {
    return client.getDatabase(database).runCommand(command, BsonDocument.class);
  }

  @Override
  public BsonDocument execute(String database, BsonDocument command) {
    throw new AssertionError("advise changes nothing, but sent " + command);
  }

  @Override
  public void close() {
    client.close();
    process.close();
  }
}
