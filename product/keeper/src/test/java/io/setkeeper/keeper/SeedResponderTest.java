package io.setkeeper.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.kubernetes.history.WatchedObjects;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class SeedResponderTest {
  private static ObjectNode pod(String uid, String options) {
    ObjectNode pod = Json.object();
    Json.with(pod, "metadata").put("uid", uid);
    ObjectNode mongod = Json.list(Json.with(pod, "spec"), "containers").addObject();
    mongod.put("name", "mongo").put("image", "mongo:8.0");
    List.of(("mongod --replSet=rs0 " + options).split(" ", -1))
        .forEach(Json.list(mongod, "command")::add);
    return pod;
  }

  @ParameterizedTest
  @CsvSource({
    "--oplogSize 2000, complete --oplogSize=2000",
    "--directoryperdb, complete --directoryperdb=",
    "--config=/etc/mongod.conf --oplogSize=2000, --oplogSize=2000",
    "--quiet, complete"
  })
  void aMemberLearnsTheOptionsOfItsOwnPod(String options, String expected) {
    ObjectNode set = Json.object();
    Json.with(set, "metadata", "annotations").put(Annotations.OPLOG_SIZE, "4Gi");
    List<ObjectNode> pods = List.of(pod("old", "--oplogSize=9"), pod("new", options));

    String text =
        SeedResponder.options(new WatchedObjects(Optional.of(set), pods, true), "new").text();

    assertThat(text.replace('\n', ' ')).isEqualTo(expected + " declaredOplogSize=4096");
  }
}
