package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.util.ArrayList;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/** Accidents on both shards of a cluster with authentication and TLS. */
@Needs({Need.MONGOD, Need.RESTIC, Need.KUBECTL})
@Tag("long")
class ShardedUndoIT {
  @RegisterExtension private static final TestSet set = TestSet.inSandbox().stopped().build();

  private final Cli setkeeper = set.cli();

  @Test
  void aTransactionIsUndoneFromTheMembersAndAnUpdateFromTheBackups() {
    String files = set.directory().resolve("shop").toString();
    setkeeper.bare().ok("create", "shop", "--shards=2", "--routers=1", "--replicas=1", "-o", files);
    setkeeper.up(
        "-f",
        files + "/private/secrets.yaml",
        "-f",
        files,
        "--backup",
        set.backups().repository().toString(),
        "--backup-pause-writes");
    setkeeper.ok("status", "--wait", "--timeout=2m");
    try (MongoClient client = connect("cluster/shop")) {
      MongoDatabase admin = client.getDatabase("admin");
      admin.runCommand(Document.parse("{enableSharding: 'shop', primaryShard: 'shop-shard-0'}"));
      admin.runCommand(Document.parse("{shardCollection: 'shop.orders', key: {state: 1}}"));
      Accidents shop = Accidents.in(setkeeper, client, "orders");
      MongoCollection<Document> orders = shop.orders();
      admin.runCommand(
          Document.parse(
              "{moveRange: 'shop.orders', min: {state: 'paid'}, max: {state: {$maxKey: 1}}, toShard: 'shop-shard-1'}"));
      // Each shard has a document with this _id.
      orders.insertOne(Document.parse("{_id: 0, state: 'paid', total: 5}"));
      setkeeper.ok("backup", "now");
      List<Document> before = orders.find().into(new ArrayList<>());

      // The second shard gets too few deletes for a burst.
      try (ClientSession session = client.startSession()) {
        session.withTransaction(() ->
            orders.deleteMany(
                session, Document.parse("{$or: [{state: 'open'}, {_id: {$lt: 6}}]}")));
      }
      String undone =
          setkeeper.ok(Accidents.command(shop.event("\\d+ documents deleted.*"), "--yes"));
      assertThat(undone).contains("reverted 104 of 104 documents").doesNotContain("worker");
      assertThat(orders.find()).containsExactlyInAnyOrderElementsOf(before);

      orders.updateMany(Filters.empty(), Updates.set("total", -1));
      orders.updateOne(Document.parse("{_id: 1, state: 'paid'}"), Updates.set("state", "returned"));
      before.stream()
          .filter(it -> it.getInteger("_id") == 1)
          .forEach(it -> it.put("state", "returned"));
      JsonNode event = shop.event("201 documents updated.*: total");
      for (String shard : List.of("shop-shard-0", "shop-shard-1")) {
        try (MongoClient primary = connect("statefulset/" + shard)) {
          Accidents.forgetThePast(primary);
        }
      }
      assertThat(setkeeper.ok(Accidents.command(event, "--yes"))).contains("Deleted the worker");
      assertThat(orders.find()).containsExactlyInAnyOrderElementsOf(before);
    }
  }

  private MongoClient connect(String ref) {
    String user = "mongodb://setkeeper:" + set.secret("shop-auth", "password") + "@";
    return MongoClients.create(
        setkeeper.ok("uri", ref).replaceFirst("(?s).*mongodb://(\\S+).*", user + "$1"));
  }
}
