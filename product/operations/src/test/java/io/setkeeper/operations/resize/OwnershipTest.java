package io.setkeeper.operations.resize;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.Refusal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnershipTest {
  private static List<Refusal> obstacles(String metadata, boolean isSuspended) {
    return Ownership.obstacles(
        Json.parse("{\"metadata\": {\"name\": \"db\", %s}}".formatted(metadata)),
        isSuspended,
        "setkeeper resize --suspended");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "\"annotations\": {\"argocd.argoproj.io/tracking-id\": \"shop:apps/StatefulSet:a/db\"} | argocd app set shop --sync-policy none",
        "\"labels\": {\"argocd.argoproj.io/instance\": \"shop\"} | argocd app set shop --sync-policy none",
        "\"labels\": {\"kustomize.toolkit.fluxcd.io/name\": \"apps\", \"kustomize.toolkit.fluxcd.io/namespace\": \"flux\"} | flux suspend kustomization apps -n flux",
        "\"labels\": {\"helm.toolkit.fluxcd.io/name\": \"db\"} | flux suspend helmrelease db -n flux-system"
      })
  void aToolThatFollowsGitHasToBeSuspendedFirst(String metadata, String command) {
    assertThat(obstacles(metadata, false))
        .singleElement()
        .extracting(Refusal::getMessage)
        .asString()
        .contains(command, "setkeeper resize --suspended");
    assertThat(obstacles(metadata, true)).isEmpty();
  }

  @Test
  void fluxSaysItselfThatItLeavesAnObjectAlone() {
    assertThat(
            obstacles(
                "\"labels\": {\"kustomize.toolkit.fluxcd.io/name\": \"apps\"}, \"annotations\": {\"kustomize.toolkit.fluxcd.io/reconcile\": \"disabled\"}",
                false))
        .isEmpty();
  }

  @Test
  void anOperatorsStatefulSetIsLeftToIt() {
    assertThat(
            obstacles(
                "\"ownerReferences\": [{\"kind\": \"Mongo\", \"name\": \"m\", \"controller\": true}]",
                true))
        .singleElement()
        .extracting(Refusal::getMessage)
        .asString()
        .contains("belongs to Mongo/m", "Change the size there");
  }

  @Test
  void aFinalizerWouldKeepTheOldStatefulSet() {
    assertThat(obstacles("\"finalizers\": [\"example/backup\"]", true))
        .singleElement()
        .extracting(Refusal::getMessage)
        .asString()
        .contains("example/backup");
  }
}
