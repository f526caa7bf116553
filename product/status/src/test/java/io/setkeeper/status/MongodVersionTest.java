package io.setkeeper.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.remote.cluster.MongoSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

class MongodVersionTest {
  private static final MongoSet SET =
      new MongoSet(
          "default",
          "tea",
          "rs0",
          1,
          0,
          "tea",
          "cluster.local",
          "db",
          27017,
          false,
          false,
          List.of());

  private static JsonNode pod(String image, String id) {
    return new YAMLMapper()
        .readTree(
            "{status: {containerStatuses: [{name: db, image: '%s', imageID: '%s'}, {name: sidecar,"
                    .formatted(image, id)
                + " image: 'setkeeper/keeper:0.1'}]}}");
  }

  private static MongodVersion version(JsonNode... pods) {
    return MongodVersion.of(SET, Stream.of(pods).toList());
  }

  @Test
  void aSandboxNamesTheProgramThatRunsWhateverTheImageIs() {
    assertThat(version(pod("mongo:7.0", "mongod@8.0.4"))).hasToString("MongoDB 8.0.4");
    assertThat(version(pod("mongo:7.0", "standin@5.0.7")))
        .hasToString("MongoDB 5.0.7 (the stand-in, never for production)");
  }

  @ParameterizedTest
  @CsvSource({
    "mongo:7.0.14-jammy, MongoDB 7.0.14",
    "registry:5000/percona/percona-server-mongodb:8.0@sha256:0a1, MongoDB 8.0",
    "registry:5000/mongo, ''",
    "mongo:latest, ''",
    "registry/mongo:2026.11, ''",
    "sha256:6e38f4, ''"
  })
  void aClustersImageHasItInItsTag(String image, String said) {
    assertThat(version(pod(image, "docker.io/library/mongo@sha256:0a1"))).hasToString(said);
  }

  @Test
  void anImageThatWasPulledByItsDigestHasTheVersionOfThePodsManifest() {
    JsonNode pod =
        new YAMLMapper()
            .readTree(
                """
                spec: {containers: [{name: db, image: 'mongo:8.0.4@sha256:6e38f4'}]}
                status: {containerStatuses: [{name: db, image: 'sha256:6e38f4', imageID: 'x'}]}
                """);
    assertThat(version(pod)).hasToString("MongoDB 8.0.4");
  }

  @Test
  void anUpgradeShowsBothVersions() {
    assertThat(version(pod("mongo:8.0", ""), pod("mongo:7.0", ""), pod("mongo:8.0", "")))
        .hasToString("MongoDB 7.0 and 8.0");
  }
}
