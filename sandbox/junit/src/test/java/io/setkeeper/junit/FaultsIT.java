package io.setkeeper.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@MongoReplicaSet
class FaultsIT {
  private static MongoCollection<Document> collection(MongoClient client, String name) {
    return client.getDatabase("shop").getCollection(name).withWriteConcern(WriteConcern.MAJORITY);
  }

  @Test
  void aWriteSurvivesThatItsPrimaryIsKilled(ReplicaSet set) {
    try (MongoClient client = MongoClients.create(set.uri())) {
      MongoCollection<Document> orders = collection(client, "orders");
      orders.insertOne(new Document("_id", "before"));
      String killed = set.primary();
      set.kill(killed);
      orders.insertOne(new Document("_id", "after"));

      assertThat(orders.countDocuments()).isEqualTo(2);
      assertThat(set.members()).hasSize(3).contains(killed);
    }
  }

  @Test
  @Tag("long")
  void aKilledPrimaryHandsNothingOver(ReplicaSet set) {
    set.kill(set.primary());
    set.awaitHealthy();
    try (MongoClient client = MongoClients.create(set.uri())) {
      Document status = client.getDatabase("admin").runCommand(new Document("replSetGetStatus", 1));
      // A primary that steps down tells its successor to skip the dry run.
      assertThat(status.getEmbedded(List.of("electionCandidateMetrics", "lastElectionReason"), ""))
          .isNotEmpty()
          .isNotEqualTo("stepUpRequestSkipDryRun");
    }
  }

  @Test
  void anotherMemberTakesOverFromAPrimaryThatIsCutOff(ReplicaSet set) {
    String before = set.primary();
    try (ReplicaSet.Partition cut = set.partition(before);
        MongoClient client = MongoClients.create(set.uri())) {
      collection(client, "letters").insertOne(new Document("_id", "meanwhile"));

      assertThat(set.primary()).as("%s", cut).isNotEqualTo(before);
    }
  }

  @Test
  void aRestartedPrimarySwitchesOver(ReplicaSet set) {
    String before = set.primary();
    set.restart(before);
    set.awaitHealthy();

    assertThat(set.primary()).isNotEqualTo(before);
  }

  @Test
  void aMemberThatIsNotThereIsNamed(ReplicaSet set) {
    assertThatThrownBy(() -> set.kill("mongo-9"))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("mongo-9")
        .hasMessageContaining("mongo-0, mongo-1, mongo-2");
  }
}
