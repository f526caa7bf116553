package io.setkeeper.junit;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import java.util.HashSet;
import java.util.Set;
import org.bson.Document;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two classes that ask for the same replica set, whichever of them comes first. */
@Tag("long")
class SharingIT {
  private static final Set<String> SEEN = new HashSet<>();

  private static void usesTheSameSetWithoutOldData(ReplicaSet set) {
    try (MongoClient client = MongoClients.create(set.uri())) {
      assertThat(client.listDatabaseNames()).doesNotContain("shop");
      client.getDatabase("shop").getCollection("orders").insertOne(new Document());
    }
    SEEN.add(set.uri());

    assertThat(SEEN).hasSize(1);
    assertThat(set.members()).containsExactly("mongo-0");
  }

  @Nested
  @MongoReplicaSet(members = 1)
  class One {
    @Test
    void getsTheSetOfTheOther(ReplicaSet set) {
      usesTheSameSetWithoutOldData(set);
    }
  }

  @Nested
  @MongoReplicaSet(members = 1)
  class Two {
    @Test
    void getsTheSetOfTheOther(ReplicaSet set) {
      usesTheSameSetWithoutOldData(set);
    }
  }
}
