package io.setkeeper.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

class RedactionTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "mongodb://ann:hunter2@db-0:27017/?replicaSet=rs0",
        "mongodb+srv://ann:a/b@hunter2@db",
        "Fatal: rest:https://ann:hunter2@store/x",
        "mongodb://ann:hunter2…",
        "mongodb://db/?tlsCertificateKeyFilePassword=hunter2",
        "https://store/x?sv=1&sig=hunter2",
        "AWS_SECRET_ACCESS_KEY=hunter2",
        "RESTIC_PASSWORD='a hunter2'",
        "{\"pwd\": \"a \\\" hunter2\"}",
        "{\\\"password\\\":\\\"a hunter2\\\"}",
        "mongosh --password hunter2",
        "[\"--password\", \"hunter2\"]",
        "Authorization: Basic hunter2"
      })
  void aCredentialIsHiddenAtAnyDepth(String text) {
    ObjectNode tree = Json.object();
    tree.putArray("marks").addObject().put("why", text);

    assertThat(Redaction.of(tree, Optional.empty()).toString())
        .contains("***")
        .doesNotContain("hunter2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mongodb://127.0.0.1:1,127.0.0.1:2/?replicaSet=rs0",
        "Change the password: setkeeper rotate password --user shop",
        "Set MONGODB_USERNAME and MONGODB_PASSWORD in this command's environment",
        "kubectl get secret db -o jsonpath='{.data.password}' | base64 -d"
      })
  void remediesAndConnectionStringsStayWhole(String text) {
    assertThat(Redaction.ofText(text)).isEqualTo(text);
  }

  @Test
  void aLogAlsoLosesBareValuesAndTheReadersOwnPassword() {
    assertThat(
            Redaction.ofLog("password: one, mongosh -p two, tried hunter2", Optional.of("hunter2")))
        .isEqualTo("password: *** mongosh -p *** tried ***");
  }
}
