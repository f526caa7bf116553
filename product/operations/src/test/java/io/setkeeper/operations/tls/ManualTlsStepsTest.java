package io.setkeeper.operations.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.Refusal;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Tests of the lines for those who have mongod's options elsewhere. */
class ManualTlsStepsTest {
  private static final TlsGoal GOAL =
      new TlsGoal(TlsMode.PREFER, Optional.of(Template.SECRET), false);

  private static Optional<String> message(ObjectNode template) {
    PodTemplate read =
        new PodTemplate(
            template.path("spec"),
            _ ->
                Optional.of(
                    Json.parse(
                        """
                        {"data": {"mongod.conf": "replication: {replSetName: rs0}"}}
                        """)));
    return ManualTlsSteps.of(read, GOAL, "kubectl rollout restart").map(Refusal::getMessage);
  }

  private static ObjectNode template(String... command) {
    ObjectNode template = Template.plain();
    ObjectNode mongod = (ObjectNode) template.at("/spec/containers/0");
    mongod.putArray("command");
    for (String word : command) {
      mongod.withArray("command").add(word);
    }
    return template;
  }

  @Test
  void aCommandLineIsChanged() {
    assertThat(message(Template.plain())).isEmpty();
  }

  @Test
  void aConfigFileIsLeftToItsOwnerWithTheLinesForEachStep() {
    ObjectNode template = template("mongod", "--config", "/etc/mongo/mongod.conf");
    template
        .withArray("/spec/volumes")
        .add(Json.parse("{\"name\": \"config\", \"configMap\": {\"name\": \"db\"}}"));
    ((ObjectNode) template.at("/spec/containers/0"))
        .withArray("volumeMounts")
        .add(Json.parse("{\"name\": \"config\", \"mountPath\": \"/etc/mongo\"}"));

    assertThat(message(template).orElseThrow())
        .contains("mongod.conf in ConfigMap db")
        .contains("1. net: {tls: {mode: allowTLS, certificateKeyFile: /etc/mongod/tls/")
        .contains("2. net: {tls: {mode: preferTLS")
        .contains("MONGO_SSL_ENABLED \"true\"");
  }

  @Test
  void aScriptIsLeftToItsOwner() {
    assertThat(message(template("sh", "-c", "exec mongod --replSet rs0")).orElseThrow())
        .contains("the script in its command")
        .contains("1. --tlsMode allowTLS --tlsCertificateKeyFile");
  }
}
