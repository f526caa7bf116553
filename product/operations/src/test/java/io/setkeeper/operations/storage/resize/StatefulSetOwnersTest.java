package io.setkeeper.operations.storage.resize;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StatefulSetOwnersTest {
  private static List<StepReason> obstacles(String metadata, boolean isSuspended) {
    return StatefulSetOwners.obstacles(
        Json.parse("{\"metadata\": {\"name\": \"db\", %s}}".formatted(metadata)),
        isSuspended,
        AnySet.REQUEST);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "\"annotations\": {\"argocd.argoproj.io/tracking-id\": \"shop:apps/StatefulSet:a/db\"} |"
            + " KEPT_BY_ARGO | shop",
        "\"labels\": {\"app.kubernetes.io/instance\": \"shop\"} | KEPT_BY_ARGO | shop",
        "\"labels\": {\"app.kubernetes.io/instance\": \"shop\", \"app.kubernetes.io/name\": \"db\","
            + " \"app.kubernetes.io/managed-by\": \"Helm\"}, \"managedFields\": [{\"manager\":"
            + " \"argocd-controller\"}] | KEPT_BY_ARGO | shop",
        "\"annotations\": {\"argocd.argoproj.io/tracking-id\": \"team_shop:apps/StatefulSet:a/db\"}"
            + " | KEPT_BY_ARGO | team/shop",
        "\"labels\": {\"argocd.argoproj.io/instance\": \"shop\"} | KEPT_BY_ARGO | shop",
        "\"labels\": {\"kustomize.toolkit.fluxcd.io/name\": \"apps\","
            + " \"kustomize.toolkit.fluxcd.io/namespace\": \"flux\"} | KEPT_BY_FLUX | kustomization"
            + " apps flux",
        "\"labels\": {\"helm.toolkit.fluxcd.io/name\": \"db\"} | KEPT_BY_FLUX | helmrelease db"
            + " flux-system"
      })
  void aToolThatFollowsGitHasToBeSuspendedFirst(String metadata, VolumeReason code, String facts) {
    assertThat(obstacles(metadata, false))
        .containsExactly(
            code.with(
                Stream.concat(Stream.of(facts.split(" ", -1)), Stream.of(AnySet.REQUEST))
                    .toArray()));
    assertThat(obstacles(metadata, true)).isEmpty();
  }

  @Test
  void anApplicationThatNoKnownLabelNamesGetsNoName() {
    String metadata =
        "\"labels\": {\"example.org/app\": \"shop\"}, \"managedFields\": [{\"manager\":"
            + " \"argocd-controller\"}]";

    assertThat(obstacles(metadata, false))
        .containsExactly(VolumeReason.KEPT_BY_UNNAMED_ARGO.with(AnySet.REQUEST));
    assertThat(obstacles(metadata, true)).isEmpty();
  }

  @Test
  void fluxSaysItselfThatItLeavesAnObjectAlone() {
    assertThat(
            obstacles(
                "\"labels\": {\"kustomize.toolkit.fluxcd.io/name\": \"apps\"}, \"annotations\":"
                    + " {\"kustomize.toolkit.fluxcd.io/reconcile\": \"disabled\"}",
                false))
        .isEmpty();
  }

  @Test
  void anOperatorsStatefulSetIsLeftToIt() {
    assertThat(
            obstacles(
                "\"ownerReferences\": [{\"kind\": \"Mongo\", \"name\": \"m\", \"controller\":"
                    + " true}]",
                true))
        .containsExactly(VolumeReason.OWNED_BY_OPERATOR.with("Mongo", "m"));
  }

  @Test
  void aFinalizerWouldKeepTheOldStatefulSet() {
    assertThat(obstacles("\"finalizers\": [\"example/backup\"]", true))
        .containsExactly(VolumeReason.HAS_FINALIZER.with("example/backup"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "}, \"annotations\": {\"meta.helm.sh/release-name\": \"shop\"}",
        "}, \"managedFields\": [{\"manager\": \"helm\"}]",
        "}, \"managedFields\": [{\"manager\": \"kubectl-client-side-apply\"}]",
        ", \"app.kubernetes.io/name\": \"db\"}"
      })
  void theInstanceLabelOfAHelmReleaseOrOfAnAuthorIsNotArgos(String more) {
    assertThat(obstacles("\"labels\": {\"app.kubernetes.io/instance\": \"shop\"" + more, false))
        .isEmpty();
  }
}
