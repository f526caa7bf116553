package io.setkeeper.remote.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

class MongoSetTest {
  private static final MongoSet MONGO =
      new MongoSet(
          "default",
          "mongo",
          "rs0",
          3,
          0,
          "mongo",
          "cluster.local",
          "mongo",
          27017,
          false,
          false,
          List.of("data"));

  @Test
  void theHostNamesBeginAtTheFirstOrdinal() {
    String statefulSet =
        """
        {"metadata": {"name": "db", "namespace": "shop"},
         "spec": {"replicas": 2, "ordinals": {"start": 5}, "serviceName": "all",
           "template": {"spec": {"containers": [
             {"name": "mongo", "image": "mongo", "command": ["mongod", "--replSet", "rs0"]}]}}}}
        """;

    assertThat(MongoSet.of(Json.parse(statefulSet)).orElseThrow().hostNames())
        .containsExactly("db-5.all.shop.svc.cluster.local", "db-6.all.shop.svc.cluster.local");
  }

  @Test
  void aPvcBelongsToTheSetOfItsPod() {
    assertThat(MONGO.ownsPvc("data-mongo-2")).isTrue();
  }

  @Test
  void aPvcOfASetWithALongerNameBelongsToThatOne() {
    assertThat(MONGO.ownsPvc("data-my-mongo-0")).isFalse();
    assertThat(MONGO.ownsPvc("data-mongo-arbiter-0")).isFalse();
  }
}
