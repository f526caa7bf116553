package io.setkeeper.manifests.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.backup.FileOptions;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.MongodSpec;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class DeclaredFileOptionsTest {
  private static final String CONFIG =
      """
      replication: {replSetName: rs0}
      storage:
        wiredTiger:
          collectionConfig: {blockCompressor: zlib}
          indexConfig: {prefixCompression: false}
      """;

  private static FileOptions of(String argument) {
    ObjectNode set =
        Json.parse(
            """
            {"spec": {"template": {"spec": {
              "containers": [{"name": "mongo", "image": "mongo:8.0",
                "args": ["--config=/etc/mongo/mongod.conf", "%s"],
                "env": [{"name": "KIND", "valueFrom": {"secretKeyRef": {"name": "a", "key": "b"}}}],
                "volumeMounts": [{"name": "config", "mountPath": "/etc/mongo"}]}],
              "volumes": [{"name": "config", "configMap": {"name": "config"}}]}}}}\
            """
                .formatted(argument));
    ObjectNode map = Json.object();
    Json.with(map, "data").put("mongod.conf", CONFIG);
    MongodSpec member =
        new StatefulSetObject(set).template(_ -> Optional.of(map)).member().orElseThrow();
    return DeclaredFileOptions.of(set, member);
  }

  @Test
  void anArgumentWinsOverTheConfigFile() {
    FileOptions options = of("--wiredTigerCollectionBlockCompressor=zstd");

    assertThat(options.isComplete()).isTrue();
    assertThat(options.arguments())
        .containsExactly(
            "--wiredTigerCollectionBlockCompressor=zstd",
            "--wiredTigerIndexPrefixCompression=false");
  }

  @Test
  void aValueThatOnlyTheRunningPodKnowsIsLeftOpen() {
    FileOptions options = of("--wiredTigerCollectionBlockCompressor=$(KIND)");

    assertThat(options.isComplete()).isFalse();
    assertThat(options.arguments()).containsExactly("--wiredTigerIndexPrefixCompression=false");
  }
}
