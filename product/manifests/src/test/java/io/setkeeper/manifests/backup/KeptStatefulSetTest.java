package io.setkeeper.manifests.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class KeptStatefulSetTest {
  private static ObjectNode live(int version, int replicas, String name, String value) {
    return Json.parse(
        """
        {"metadata": {"name": "mongo", "namespace": "shop", "resourceVersion": "%d", "annotations":
           {"kubectl.kubernetes.io/last-applied-configuration": "sesame"}},
         "spec": {"replicas": %d, "template": {"spec": {"containers": [
           {"name": "sidecar", "env": [{"name": "%s", "value": "%s"}]}]}}},
         "status": {"readyReplicas": %d}}
        """
            .formatted(version, replicas, name, value, version));
  }

  @Test
  void whatTheServerWritesChangesNothing() {
    assertThat(KeptStatefulSet.of(live(1, 3, "A", "b")))
        .isPresent()
        .isEqualTo(KeptStatefulSet.of(live(2, 3, "A", "b")));
  }

  @Test
  void aSetThatIsScaledToZeroIsNotKept() {
    assertThat(KeptStatefulSet.of(live(1, 0, "A", "b"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "MONGODB_PASSWORD, sesame",
    "AWS_SECRET_ACCESS_KEY, /sesame/x",
    "EXTRA_FLAGS, --quiet --password sesame",
    "RESTIC_REPOSITORY, rest:https://ann:sesame@example.org/shop",
    "MONGODB_URI, mongodb://ann:sesame@localhost"
  })
  void aSecretInTheManifestBecomesAReference(String name, String value) {
    assertThat(KeptStatefulSet.of(live(1, 3, name, value)).orElseThrow().toString())
        .doesNotContain("sesame")
        .contains("mongo-variables");
  }

  @ParameterizedTest
  @CsvSource({
    "SETKEEPER_KEY_FILE, /etc/key",
    "MONGO_TLS_KEY, /etc/tls.key",
    "MONGODB_PASSWORD, $(OTHER)",
    "SETKEEPER_BACKUP_ARCHIVE_EVERY, 15s",
    "SETKEEPER_BACKUP_RESTORE_TEST, false",
    "SETKEEPER_BACKUP_KEEP, 14d"
  })
  void aPathOrASettingStays(String name, String value) {
    assertThat(KeptStatefulSet.of(live(1, 3, name, value)).orElseThrow().toString())
        .contains(value);
  }

  private static JsonNode kept(Consumer<ObjectNode> change) {
    ObjectNode live = live(1, 3, "A", "b");
    change.accept((ObjectNode) live.at("/spec/template"));
    return KeptStatefulSet.of(live).orElseThrow().at("/spec/template");
  }

  /** The words are divided by {@code ~}. */
  private static JsonNode keptCommand(String words) {
    return kept(
            template -> {
              ObjectNode container = (ObjectNode) template.at("/spec/containers/0");
              List<String> all = List.of(words.split("~", -1));
              container.putArray("command").add(all.getFirst());
              all.stream().skip(1).forEach(container.putArray("args")::add);
            })
        .at("/spec/containers/0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "exporter~--mongodb.uri=mongodb://ann:sesame@localhost/admin",
        "exporter~--mongodb.uri~mongodb://ann:se@sesame@localhost",
        "exporter~--uri=mongodb://localhost/?tlsCertificateKeyFilePassword=sesame&tls=true",
        "exporter~--mongodb.password=open sesame;sesame",
        "exporter~--password~open sesame",
        "/bin/mongosh~-u~ann~-p~sesame",
        "mongodump~-psesame",
        "sh~-c~until mongosh -u ann \\\n -p 'open sesame' --eval 1; do sleep 1; done",
        "sh~-c~mongosh --password \"open sesame\"",
        "sh~-c~export DB_PASS=sesame; run",
        "sh~-c~AWS_SECRET_ACCESS_KEY=sesame restic check",
        "mongosh~--eval~db.createUser({user: 'ann', pwd: 'sesame'})",
        "sh~-c~mongosh --eval \"db.auth(\\\"ann\\\", \\\"sesame\\\")\"",
        "sh~-c~curl -H 'Authorization: Bearer sesame' localhost"
      })
  void aPasswordInACommandLineComesFromASecret(String words) {
    JsonNode container = keptCommand(words);

    assertThat(container.toString()).doesNotContain("sesame");
    assertThat(container.path("args").toString()).contains("$(PASSWORD_SIDECAR_1)");
    assertThat(container.at("/env/1/valueFrom/secretKeyRef"))
        .hasToString("{\"name\":\"mongo-variables\",\"key\":\"PASSWORD_SIDECAR_1\"}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mongod~--replSet~rs0~--keyFile~/etc/key~--setParameter=enableLocalhostAuthBypass=0",
        "sh~-c~mkdir -p /data/db && cp -p /secret/key /key && exec mongod --port 1",
        "sh~-c~chown mongo /data/db\nmkdir -p /data/db/logs",
        "sh~-c~mongosh -p \"$PASSWORD\" --password=${PASSWORD} mongodb://ann:$(PASSWORD)@localhost",
        "sh~-c~PASSWORD=$(cat /secret/password) run --password-file /secret/password",
        "mongosh~-p~$(PASSWORD)~mongodb://localhost:27017/admin"
      })
  void aCommandLineWithoutAPasswordStays(String words) {
    JsonNode container = keptCommand(words);

    assertThat(Fields.texts(container, "args"))
        .isEqualTo(Stream.of(words.split("~", -1)).skip(1).toList());
    assertThat(container.path("env")).hasSize(1);
  }

  @Test
  void mongodStartsWithoutThePasswordOfALostKey() {
    JsonNode container = keptCommand("mongod~--tlsCertificateKeyFilePassword~sesame");

    assertThat(container.toString()).doesNotContain("sesame");
    assertThat(container.at("/env/1/valueFrom/secretKeyRef/optional").asBoolean(false)).isTrue();
  }

  @Test
  void aProbeAHookOrAnAnnotationWithAPasswordIsLeftOut() {
    JsonNode template =
        kept(it -> {
          Json.with(it, "metadata", "annotations")
              .put("team", "db")
              .put("checks", "{\"password\": \"sesame\"}");
          ((ObjectNode) it.at("/spec/containers/0"))
              .setAll(
                  Json.parse(
                      """
                      {"livenessProbe": {"exec": {"command": ["mongosh", "-p", "sesame"]}},
                       "startupProbe": {"httpGet": {"httpHeaders": [{"name": "Authorization", "value": "Basic sesame"}]}},
                       "readinessProbe": {"tcpSocket": {"port": 27017}},
                       "lifecycle": {"preStop": {"httpGet": {"path": "prestop"}},
                         "postStart": {"exec": {"command": ["sh", "-c", "mongo mongodb://ann:sesame@localhost"]}}}}\
                      """));
        });

    assertThat(template.toString())
        .doesNotContain("sesame")
        .contains("team", "readinessProbe", "prestop");
  }
}
