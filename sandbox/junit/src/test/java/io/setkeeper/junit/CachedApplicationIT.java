package io.setkeeper.junit;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.concurrent.atomic.AtomicBoolean;
import org.bson.Document;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;

/** Two classes that share an application, as with Spring's cache, whichever of them comes first. */
@DisabledIfEnvironmentVariable(
    named = "SETKEEPER_MONGOD",
    matches = "standin",
    disabledReason = "needs a real mongod: -Dintegration.mongod=PATH")
@Tag("long")
class CachedApplicationIT {
  private static final AtomicBoolean STARTED = new AtomicBoolean();

  @Retention(RetentionPolicy.RUNTIME)
  @MongoReplicaSet(
      members = 1,
      database = "shop",
      port = 26330,
      auth = true,
      seed = "src/test/seed",
      mongodOptions = "slowms=77",
      setParameters = "enableTestCommands=1",
      uriProperties = "shop.uri")
  @interface Shop {}

  private static void findsTheSeedAndTheApplicationsIndex(ReplicaSet set) {
    assertThat(set).isSameAs(ReplicaSet.of(One.class));
    try (MongoClient client = MongoClients.create(set.uri())) {
      MongoCollection<Document> items = client.getDatabase("shop").getCollection("items");
      if (!STARTED.getAndSet(true)) {
        items.createIndex(new Document("name", 1));
      }
      assertThat(items.listIndexes()).hasSize(2);
      assertThat(items.distinct("_id", String.class)).containsExactly("tea");
      items.deleteMany(new Document());
      items.insertOne(new Document("_id", "left over"));
    }
  }

  @Nested
  @Shop
  class One {
    @Test
    void beginsWithTheSeed(ReplicaSet set) {
      findsTheSeedAndTheApplicationsIndex(set);
    }

    @Test
    void getsWhatItsAnnotationAsksFor(ReplicaSet set) {
      assertThat(set.uri())
          .contains("@127.0.0.1:26330/shop?")
          .isEqualTo(System.getProperty("shop.uri"));
      try (MongoClient client = MongoClients.create(set.uri())) {
        assertThat(
                client.getDatabase("admin").runCommand(new Document("getCmdLineOpts", 1)).toJson())
            .contains("--slowms=77", "enableTestCommands=1");
      }
    }
  }

  @Nested
  @Shop
  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  class Two {
    private final String atCreation = System.getProperty("shop.uri");

    @Test
    void hasThePropertyBeforeItsOnlyInstance(ReplicaSet set) {
      assertThat(atCreation).isEqualTo(set.uri());
    }

    @Test
    void beginsWithTheSeed(ReplicaSet set) {
      findsTheSeedAndTheApplicationsIndex(set);
    }
  }
}
