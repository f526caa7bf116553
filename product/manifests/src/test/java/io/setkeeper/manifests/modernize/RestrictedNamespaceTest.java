package io.setkeeper.manifests.modernize;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The user that mongod gets in a namespace that enforces the standard "restricted". */
class RestrictedNamespaceTest {
  private static final String FILES =
      """
      apiVersion: v1
      kind: Namespace
      metadata: {name: default, labels: {pod-security.kubernetes.io/enforce: restricted}}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: db
      spec:
        serviceName: db
        selector: {matchLabels: {app: db}}
        template:
          metadata:
            labels: {app: db}
          spec:
            containers:
            - name: mongo
              image: %s
              command: [mongod, --replSet, rs0, --bind_ip_all]
      """;

  private static JsonNode context(Result result) {
    ParsedFile file = ParsedFile.of("set.yaml", result.files().getFirst().text());
    return new Bundle(List.of(file), "default")
        .sets()
        .findFirst()
        .orElseThrow()
        .pod()
        .path("securityContext");
  }

  @ParameterizedTest
  @CsvSource({
    "mongo:8.0, 999, 999, chown -R 999:999",
    "percona/percona-server-mongodb:8.0, 1001, '', keeps the user 1001",
    "percona:psmdb-8.0, 1001, '', keeps the user 1001",
    "registry.example.org/bitnami/mongodb:8.0, 1001, '', keeps the user 1001",
    "bitnamilegacy/mongodb:8.0, 1001, '', keeps the user 1001"
  })
  void mongodKeepsTheUserOfItsImage(String image, String user, String group, String note) {
    Result result = Runs.of(FILES.formatted(image), Runs.PLAIN);

    assertThat(Stream.of("runAsUser", "fsGroup", "runAsGroup"))
        .map(field -> Json.text(context(result), field))
        .containsExactly(user, user, group);
    assertThat(result.notes().toString()).contains(note);
    assertThat(result.findings())
        .extracting(it -> it.code().label())
        .doesNotContain("pod-security");
  }

  @Test
  void aMongodThatRanAsRootIsToldToChangeTheOwnerOfItsFiles() {
    String root = FILES.formatted("mongo:8.0") + "        securityContext: {runAsUser: 0}\n";

    assertThat(Runs.of(root, Runs.PLAIN).notes().toString()).contains("chown -R 999:999");
  }

  @ParameterizedTest
  @ValueSource(strings = {"mongodb/mongodb-community-server:8.0-ubi9", "example.org/mongodb:8.0"})
  void aUserThatTheImageDoesNotShowIsAskedForAndThenKept(String image) {
    Result asked = Runs.of(FILES.formatted(image), Runs.PLAIN);

    assertThat(context(asked)).isEmpty();
    assertThat(asked.notes().toString())
        .contains("kubectl exec db-0 -c mongo -- stat -c %u /data/db/");

    String answered =
        asked
            .files()
            .getFirst()
            .text()
            .replaceFirst("( +)allowPrivilegeEscalation", "$1runAsUser: 998\n$0");
    Result kept = Runs.of(answered, Runs.PLAIN);

    assertThat(Json.text(context(kept), "fsGroup")).isEqualTo("998");
    assertThat(kept.findings()).extracting(it -> it.code().label()).doesNotContain("pod-security");
  }
}
