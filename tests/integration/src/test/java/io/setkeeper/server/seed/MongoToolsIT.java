package io.setkeeper.server.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import io.setkeeper.mongodb.Databases;
import io.setkeeper.remote.Environment;
import io.setkeeper.testkit.Any;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.BareMongod;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Property;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.bson.BsonDocument;
import org.bson.json.JsonMode;
import org.bson.json.JsonWriterSettings;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Seed data, compared with what mongorestore and mongoimport load from the same files. */
@Needs({Need.MONGOD, Need.MONGODUMP})
class MongoToolsIT {
  private static final JsonWriterSettings WITH_TYPES =
      JsonWriterSettings.builder().outputMode(JsonMode.EXTENDED).build();
  private static final Pattern LONG_NAME_WITH_ESCAPE =
      Pattern.compile("^[^.]+\\.[^{]*[+%][^{]*茶{30}");

  private static Background mongod;
  private static MongoClient client;
  private static String uri;

  @TempDir private Path directory = Path.of("");
  private final List<String> said = new ArrayList<>();

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    int port = ClosedPort.free();
    mongod =
        BareMongod.start(
            data,
            port,
            "--wiredTigerCacheSizeGB=0.25",
            "--setParameter=ttlMonitorEnabled=false",
            "--setParameter=indexBuildMinAvailableDiskSpaceMB=0");
    uri = "mongodb://127.0.0.1:%d/?serverSelectionTimeoutMS=180000".formatted(port);
    client = MongoClients.create(uri);
  }

  @AfterAll
  static void stop() {
    client.close();
    mongod.close();
  }

  @BeforeEach
  void dropAll() {
    Databases.of(client).forEach(MongoDatabase::drop);
  }

  @Test
  void dumpsLoadAsWithMongorestore() {
    Property.sample(2, any -> compareDump(any, false));
    Property.sample(1, any -> compareDump(any, true));
  }

  @Test
  void exportsLoadAsWithMongoimport() {
    Property.sample(2, this::compareExports);
  }

  @Test
  @Tag("long")
  void manyMoreFilesLoadAsWithTheTools() {
    Property.sample(20, any -> compareDump(any, any.flag()));
    Property.sample(20, this::compareExports);
  }

  private void compareDump(Any any, boolean isArchive) throws Exception {
    for (int i = 0; i < 4; i++) {
      GeneratedData.collection(
          any, client.getDatabase(any.oneOf(List.of("shop", "a+b%20", "Läden"))), i);
    }
    Path dump = Files.createTempDirectory(directory, "").resolve("dump");
    String compression = any.flag() ? "--gzip" : "--verbose=0";
    tool("mongodump", compression, (isArchive ? "--archive=" : "--out=") + dump);
    // If mongodump has shortened a name, mongorestore takes its + and % for URL encoding. Then the
    // seed is compared with the original data.
    if (isArchive || contents().stream().noneMatch(LONG_NAME_WITH_ESCAPE.asPredicate())) {
      dropAll();
      tool(
          "mongorestore",
          compression,
          "--bypassDocumentValidation",
          "--stopOnError",
          (isArchive ? "--archive=" : "--dir=") + dump);
    }

    assertSeedGivesTheSame(dump);
  }

  private void compareExports(Any any) throws Exception {
    Path seed = Files.createTempDirectory(directory, "");
    String name = any.oneOf(List.of("orders", "shop.orders", "a+b %2F"));
    String lines =
        String.join(any.oneOf(List.of("\n", "\r\n\r\n", "")), GeneratedData.documents(any));
    String array = GeneratedData.documents(any).toString().replace(", ", ",\n  ");
    tool("mongoimport", write(seed, name + ".json", lines));
    tool("mongoimport", write(seed, "shop/" + name + ".json", array), "--jsonArray", "--db=shop");
    tool("mongoimport", write(seed, "empty.json", ""));
    tool(
        "mongoimport",
        write(seed, "commas.csv", GeneratedData.table(any, ",")),
        "--type=csv",
        "--headerline");
    tool(
        "mongoimport",
        write(seed, "tabs.tsv", GeneratedData.table(any, "\t")),
        "--type=tsv",
        "--headerline");

    assertSeedGivesTheSame(seed);
  }

  @Test
  void indexesOfOldVersionsAreConvertedAsByMongorestore() throws Exception {
    write(directory, "shop/people.bson", "");
    write(
        directory,
        "shop/people.metadata.json",
        """
        {"options": {"flags": 1, "autoIndexId": true}, "indexes": [
          {"v": 1, "key": {"_id": 1}, "name": "_id_", "ns": "old.people"},
          {"v": 1, "key": {"mail": 1}, "name": "mail", "ns": "old.people", "safe": null},
          {"v": 1, "key": {"a": 0, "b": "", "c": true}, "name": "odd", "unique": 1, "dropDups": true},
          {"v": 1, "key": {"place": "2dsphere"}, "name": "place", "background": true}]}
        """);
    tool("mongorestore", "--convertLegacyIndexes", "--dir=" + directory);

    assertSeedGivesTheSame(directory);
    assertThat(said)
        .contains("seed: shop.people: MongoDB ignores the option dropDups of index odd");
  }

  @Test
  void ofTwoIndexesThatTheConversionMakesEqualTheFirstIsBuilt() throws Exception {
    write(
        directory,
        "shop/people.metadata.json",
        "{indexes: [{key: {a: 1}, name: 'first', background: null}, {key: {a: 0}, name: 'second'}]}");

    seed(directory);

    assertThat(contents()).asString().contains("first").doesNotContain("second");
  }

  @Test
  void anExportIsNotTakenForTheMetadataOfAnEmptyCollection() throws IOException {
    write(directory, "shop.metadata.json", "[{\"_id\": 1}]");

    assertThatThrownBy(() -> seed(directory))
        .hasMessageContaining("shop.metadata.json has documents");
  }

  @Test
  void aRejectedIndexIsReportedBrieflyWithItsFile() throws IOException {
    write(directory, "shop/people.bson", "");
    write(directory, "shop/people.metadata.json", "{indexes: [{key: {a: 'up'}, name: 'a'}]}");

    assertThatThrownBy(() -> seed(directory))
        .hasMessageContainingAll("people.metadata.json", "'up'", "Correct that index")
        .hasMessageNotContaining("codeName");
  }

  @Test
  @Tag("long")
  @Needs(Need.MONGOSH)
  void aLoadedScriptThatMongoshWouldSkipIsAnError() throws IOException {
    write(
        directory,
        "init.js",
        "use shop\nshow dbs\nload('lib/a.js')\ndb.a.insertOne({_id: count})\nload('lib/b.js')");
    write(directory, "lib/a.js", "db.a.insertOne({_id: 0}); var count = db.a.countDocuments()");
    write(directory, "lib/b.js", "use blog\ndb.b.insertOne({})");

    assertThatThrownBy(() -> seed(directory)).hasMessageContaining("init.js");
    assertThat(said).anyMatch(it -> it.contains("lib/b.js begins with a shell command"));
    assertThat(client.getDatabase("shop").getCollection("a").distinct("_id", Integer.class))
        .containsExactly(0, 1);
  }

  private static String write(Path directory, String name, String text) throws IOException {
    Files.createDirectories(directory.resolve(name).resolveSibling(""));
    return Files.writeString(directory.resolve(name), text).toString();
  }

  /** Runs a program of mongodump's package. */
  private static void tool(String name, String... arguments) throws IOException {
    Path program = Need.MONGODUMP.program().toRealPath().resolveSibling(name);
    List<String> command = new ArrayList<>(List.of(program.toString(), "--uri=" + uri));
    command.addAll(List.of(arguments));
    Run.ok(command);
  }

  private void seed(Path path) throws InterruptedException {
    try (TestData target = new TestData(uri)) {
      SeedData.find(List.of(path), Optional.empty(), Environment.ofProcess())
          .load(target, said::add);
    }
  }

  private void assertSeedGivesTheSame(Path path) throws InterruptedException {
    List<String> expected = contents();
    dropAll();
    seed(path);
    assertThat(contents()).isNotEmpty().containsExactlyInAnyOrderElementsOf(expected);
    dropAll();
  }

  /** A line for each collection, index and document. Text also shows the order of fields. */
  private static List<String> contents() {
    List<String> lines = new ArrayList<>();
    for (MongoDatabase database : Databases.of(client)) {
      for (BsonDocument listed : database.listCollections(BsonDocument.class)) {
        MongoCollection<BsonDocument> collection =
            database.getCollection(listed.getString("name").getValue(), BsonDocument.class);
        List<BsonDocument> all = new ArrayList<>(List.of(listed.getDocument("options")));
        if (listed.getString("type").getValue().equals("collection")) {
          collection.find().into(all);
          collection.listIndexes(BsonDocument.class).map(MongoToolsIT::sorted).into(all);
        }
        all.forEach(it -> lines.add(collection.getNamespace() + " " + it.toJson(WITH_TYPES)));
      }
    }
    return lines;
  }

  /** mongorestore sends the options of an index in any order. */
  private static BsonDocument sorted(BsonDocument index) {
    BsonDocument sorted = new BsonDocument();
    sorted.putAll(new TreeMap<>(index));
    return sorted;
  }
}
