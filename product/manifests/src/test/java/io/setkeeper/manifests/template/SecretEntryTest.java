package io.setkeeper.manifests.template;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

class SecretEntryTest {
  private static Optional<SecretEntry> keyFile(String volume, String initContainers) {
    ObjectNode pod =
        Json.parse(
            """
            {"initContainers": [%s],
             "containers": [{"name": "mongo", "command": ["mongod"],
                             "volumeMounts": [{"name": "key", "mountPath": "/etc/mongod"}]}],
             "volumes": [{"name": "key", %s},
                         {"name": "secret", "secret": {"secretName": "access"}}]}
            """
                .formatted(initContainers, volume));
    Container mongo = new PodTemplate(pod, ConfigMaps.NONE).containers().getFirst();
    return SecretEntry.ofFile(pod, mongo, "/etc/mongod/key");
  }

  @Test
  void aFileOfASecretHasTheNameOfItsEntry() {
    assertThat(keyFile("\"secret\": {\"secretName\": \"access\"}", ""))
        .contains(new SecretEntry("access", "key"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"secret\": {\"secretName\": \"access\", \"items\": [{\"key\": \"k\", \"path\": \"key\"}]}",
        "\"projected\": {\"sources\": [{\"configMap\": {\"name\": \"c\"}}, {\"secret\": {\"name\": \"access\", \"items\": [{\"key\": \"k\", \"path\": \"key\"}]}}]}"
      })
  void anEntryCanHaveAnotherName(String volume) {
    assertThat(keyFile(volume, "")).contains(new SecretEntry("access", "k"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"install\", \"-m\", \"0400\", \"/etc/secret/k\", \"/etc/mongod/key\"",
        "\"sh\", \"-c\", \"cp /etc/secret/k /etc/mongod/key && chmod 400 /etc/mongod/key\""
      })
  void aCopyLeadsToTheSecretThatItWasMadeFrom(String command) {
    assertThat(keyFile("\"emptyDir\": {}", init(command))).contains(new SecretEntry("access", "k"));
  }

  @Test
  void aCopyOfAllEntriesKeepsTheirNames() {
    assertThat(
            keyFile(
                "\"emptyDir\": {}",
                init("\"sh\", \"-c\", \"cp /etc/secret/* /etc/mongod; chmod 400 /etc/mongod/*\"")))
        .contains(new SecretEntry("access", "key"));
  }

  private static String init(String command) {
    return """
    {"name": "copy", "command": [%s],
     "volumeMounts": [{"name": "secret", "mountPath": "/etc/secret"},
                      {"name": "key", "mountPath": "/etc/mongod"}]}
    """
        .formatted(command);
  }

  @Test
  void aFileFromElsewhereHasNone() {
    assertThat(keyFile("\"hostPath\": {\"path\": \"/keys\"}", "")).isEmpty();
  }

  @Test
  void aVariableNamesItsEntry() {
    ObjectNode sidecar =
        Json.parse(
            """
            {"env": [{"name": "MONGO_USERNAME", "value": "keeper"},
                     {"name": "MONGO_PASSWORD",
                      "valueFrom": {"secretKeyRef": {"name": "access", "key": "password"}}}]}
            """);
    Container container = new Container("containers", 0, sidecar);

    assertThat(SecretEntry.ofVariable(container, List.of("MONGODB_PASSWORD", "MONGO_PASSWORD")))
        .contains(new SecretEntry("access", "password"));
    assertThat(SecretEntry.ofVariable(container, List.of("MONGO_USERNAME"))).isEmpty();
  }
}
