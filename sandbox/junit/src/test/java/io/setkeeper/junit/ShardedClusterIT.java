package io.setkeeper.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;

/** Classes that ask for the same cluster, whichever of them comes first. */
@Tag("long")
@DisabledIfEnvironmentVariable(
    named = "SETKEEPER_MONGOD",
    matches = "standin",
    disabledReason = "needs a real mongod: -Dintegration.mongod=PATH")
class ShardedClusterIT {
  @Retention(RetentionPolicy.RUNTIME)
  @MongoShardedCluster(database = "shop", auth = true, seed = "src/test/sharded-seed")
  @interface Shop {}

  private static void findsTheSeedOnItsShardsAndSpoilsIt(ShardedCluster cluster) {
    try (MongoClient client = MongoClients.create(cluster.uri())) {
      MongoDatabase config = client.getDatabase("config");
      MongoDatabase shop = client.getDatabase("shop");
      MongoCollection<Document> orders = shop.getCollection("orders");
      assertThat(orders.distinct("_id", Integer.class)).containsExactlyInAnyOrder(1, 100);
      assertThat(orders.estimatedDocumentCount()).isEqualTo(2);
      assertThat(shardOf(orders, 1)).isEqualTo("mongo-shard-1");
      assertThat(shardOf(orders, 100)).isEqualTo("mongo-shard-0");
      assertThat(config.getCollection("tags").distinct("tag", String.class)).containsExactly("new");
      assertThat(config.getCollection("collections").distinct("_id", String.class))
          .contains("shop.customers", "shop.system.buckets.visits");
      assertThat(shop.getCollection("visits").countDocuments()).isOne();

      orders.drop();
      orders.insertOne(new Document("_id", 7));
    }
  }

  private static Object shardOf(MongoCollection<Document> orders, int id) {
    return orders
        .find(new Document("_id", id))
        .explain()
        .getEmbedded(List.of("queryPlanner", "winningPlan"), new Document())
        .getList("shards", Document.class)
        .get(0)
        .getString("shardName");
  }

  @Nested
  @Shop
  class One {
    @Test
    void beginsWithTheSeedAndReturnsToIt(ShardedCluster cluster) {
      findsTheSeedOnItsShardsAndSpoilsIt(cluster);
      cluster.reset();
      findsTheSeedOnItsShardsAndSpoilsIt(cluster);
    }
  }

  @Nested
  @Shop
  class Two {
    @Test
    void theSeedSurvivesThatEachKindOfPodIsKilled(ShardedCluster cluster) {
      cluster.kill(cluster.routers().get(0));
      cluster.kill(cluster.primary(cluster.shards().get(1)));
      cluster.kill(cluster.primary(cluster.configServers()));
      cluster.awaitHealthy();
      findsTheSeedOnItsShardsAndSpoilsIt(cluster);
    }

    @Test
    void theOtherRouterServesWhileOneIsCutOff(ShardedCluster cluster) {
      try (ReplicaSet.Partition cut = cluster.partition(cluster.routers().get(0));
          MongoClient client = MongoClients.create(cluster.uri())) {
        assertThat(client.listDatabaseNames()).as("%s", cut).contains("shop");
      }
    }

    @Test
    void aShardIsNoPod(ShardedCluster cluster) {
      assertThat(cluster.members("mongo-shard-0")).containsExactly("mongo-shard-0-0");
      assertThatThrownBy(() -> cluster.kill("mongo-shard-0"))
          .hasMessageContainingAll("'mongo-shard-0'", "mongo-shard-0-0", "mongo-router-1");
    }
  }
}
