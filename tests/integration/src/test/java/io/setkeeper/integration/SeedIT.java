package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.remote.Environment;
import io.setkeeper.server.seed.SeedData;
import io.setkeeper.server.seed.TestData;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code setkeeper up --seed}, with the real mongosh and with files of the real mongodump. */
@Needs({Need.MONGOD, Need.MONGOSH, Need.MONGODUMP})
class SeedIT {
  private static final String SCRIPT =
      """
      use shop;
      db.createCollection('items', {collation: {locale: 'de'}})
      db.items.insertMany([{name: 'Grüntee', price: NumberDecimal('1.5')}, {name: 'old'}])
      db.runCommand({collMod: 'items', validator: {price: {$exists: true}}})
      db.items.createIndex({name: 1}, {unique: true})
      db.items.createIndex({name: 'text'}, {collation: {locale: 'simple'}})
      db.createView('cheap', 'items', [{$match: {price: {$lt: 2}}}])
      db.createCollection('log', {capped: true, size: 4096})
      db.createCollection('heat', {timeseries: {timeField: 'at', metaField: 'room'}})
      db.heat.insertOne({at: new Date(), room: 1})
      db.heat.createIndex({degrees: 1})
      db.createCollection('sorted', {clusteredIndex: {key: {_id: 1}, unique: true}})
      db.getCollection('a/b +c').insertOne({})
      db.createUser({user: 'app', pwd: 'app', roles: []})
      """;

  @RegisterExtension private final TestSet set = TestSet.inSandbox().stopped().build();

  private final Cli setkeeper = set.cli();
  private final Path directory = set.directory();

  private static Map<String, List<Object>> contents(String uri) {
    Map<String, List<Object>> all = new TreeMap<>();
    try (MongoClient client = MongoClients.create(uri)) {
      MongoDatabase shop = client.getDatabase("shop");
      for (Document listed : shop.listCollections()) {
        MongoCollection<Document> collection = shop.getCollection(listed.getString("name"));
        all.put(
            listed.getString("name"),
            List.of(
                listed.get("options", new Document()),
                collection.find().into(new HashSet<>()),
                "view".equals(listed.getString("type"))
                    ? Set.of()
                    : collection.listIndexes().into(new HashSet<>())));
      }
    }
    return all;
  }

  @Test
  void whatAScriptHasCreatedComesBackFromEveryKindOfDump() throws Exception {
    Path script =
        Files.writeString(directory.resolve("a shop.js"), SCRIPT, StandardCharsets.UTF_16);
    setkeeper.up("--replicas=1", "--database=shop", "--seed=" + script);
    String uri = setkeeper.ok("uri");
    var seeded = contents(uri);
    assertThat(seeded.toString()).contains("Grüntee");
    assertThat(setkeeper.up("--database=shop", "--seed=" + script)).contains("seed: skipped");

    try (TestData data = new TestData(uri)) {
      for (String kind :
          List.of("--oplog --out", "--gzip --out", "--oplog --archive", "--gzip --archive")) {
        Path dump = directory.resolve(kind);
        String[] options = kind.split(" ", -1);
        Run.ok(
            List.of(Need.MONGODUMP.program().toString(), uri, options[0], options[1] + "=" + dump));
        data.resetDatabases();
        assertThat(contents(uri)).isEmpty();

        SeedData.find(List.of(dump), Optional.empty(), Environment.ofProcess()).load(data, _ -> {});

        assertThat(contents(uri)).as(kind).isEqualTo(seeded);
      }
      data.save(directory.resolve("saved"));
      data.resetDocuments();
      assertThat(contents(uri)).isEqualTo(seeded);
      data.resetDatabases();
      assertThat(contents(uri)).isEqualTo(seeded);
    }
  }

  @Test
  @Tag("long")
  void aSeedThatFailsHalfwayIsNeverTakenForAWholeOne() throws IOException {
    Path seed = Files.createDirectory(directory.resolve("seed"));
    Files.write(seed.resolve("items.bson"), new byte[] {5, 0, 0, 0, 0});
    Files.writeString(seed.resolve("more.sh"), "echo $MONGODB_URI\r\nexit 3\r\n");
    List<String> up =
        List.of("up", "-d", "--replicas=1", "--auth", "--mongod", Cli.MONGOD, "--seed=" + seed);

    Run first = setkeeper.run(up);
    Run second = setkeeper.run(up);

    assertThat(first.out())
        .contains("mongodb://root:***@", "more.sh can't be loaded", "exit code 3");
    assertThat(second.out()).contains("only a part of its seed data");
    assertThat(List.of(first.exitCode(), second.exitCode())).containsOnly(2);
  }
}
