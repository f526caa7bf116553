package io.setkeeper.operations.security.rotate;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class SecretOwnerTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "\"ownerReferences\": [{\"kind\": \"SealedSecret\", \"name\": \"db\"}] | SealedSecret db",
        "\"annotations\": {\"cert-manager.io/certificate-name\": \"db\"} | cert-manager",
        "\"labels\": {\"app.kubernetes.io/managed-by\": \"Helm\"} | Helm",
        "\"labels\": {\"app.kubernetes.io/managed-by\": \"vault\"} | vault",
        "\"labels\": {\"app.kubernetes.io/instance\": \"shop\"} | Argo CD",
        "\"labels\": {\"argocd.argoproj.io/instance\": \"shop\"} | Argo CD",
        "\"labels\": {\"app.kubernetes.io/instance\": \"shop\", \"app.kubernetes.io/managed-by\":"
            + " \"Helm\"}, \"managedFields\": [{\"manager\": \"argocd-controller\"}] | Argo CD",
        "\"labels\": {\"app.kubernetes.io/instance\": \"shop\"}, \"annotations\":"
            + " {\"meta.helm.sh/release-name\": \"shop\"} | Helm",
        "\"annotations\": {\"argocd.argoproj.io/tracking-id\": \"shop:/Secret\"} | Argo CD"
      })
  void whoWritesTheSecretBackIsNamed(String metadata, String owner) {
    assertThat(SecretOwner.of(Json.parse("{\"metadata\": {%s}}".formatted(metadata))))
        .contains(owner);
  }

  @Test
  void aSecretThatWasAppliedByHandHasNoOwner() {
    assertThat(
            SecretOwner.of(
                Json.parse("{\"metadata\": {\"labels\": {\"app.kubernetes.io/name\": \"db\"}}}")))
        .isEmpty();
  }

  @Test
  void theChartWritesAGeneratedSecretOnlyOnceWhateverItsLabelsSay() {
    ObjectNode secret = Json.object();
    Json.with(secret, "metadata", "labels").put("app.kubernetes.io/managed-by", "Helm");
    Json.with(secret, "metadata", "annotations").put("chart.setkeeper.io/generated", "true");

    assertThat(SecretOwner.of(secret)).isEmpty();
  }
}
