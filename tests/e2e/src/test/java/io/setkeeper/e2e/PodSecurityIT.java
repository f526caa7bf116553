package io.setkeeper.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.TemplateCommand;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.fixture.Target;
import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Kustomize;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.ByteArrayInputStream;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The test that the pods of deploy/ meet the Pod Security Standard "restricted". The API server
 * decides, in a dry run.
 */
@Tag("cluster")
@Needs(Need.KUBECTL)
@ClusterNeeds(ClusterNeeds.Thing.POD_SECURITY)
class PodSecurityIT {
  @SuppressWarnings("NullAway.Init")
  private static KubernetesClient client;

  private static String namespace = "";

  @BeforeAll
  static void aRestrictedNamespace() {
    client = Target.fromProperties().client();
    NamespaceBuilder restricted =
        new NamespaceBuilder()
            .withNewMetadata()
            .withGenerateName("restricted-")
            .addToLabels("pod-security.kubernetes.io/enforce", "restricted")
            .endMetadata();
    namespace = client.namespaces().resource(restricted.build()).create().getMetadata().getName();
    // The API server admits no pod whose service account is missing.
    ServiceAccountBuilder account =
        new ServiceAccountBuilder().withNewMetadata().withName("mongo-setkeeper").endMetadata();
    var _ = client.serviceAccounts().inNamespace(namespace).resource(account.build()).create();
  }

  @AfterAll
  static void removeTheNamespace() {
    if (!namespace.isEmpty()) {
      var _ = client.namespaces().withName(namespace).delete();
      client.close();
    }
  }

  @ParameterizedTest
  @MethodSource("io.setkeeper.testkit.Kustomize#all")
  void thePodOfAKustomizationIsAdmitted(String directory) {
    assertAdmitted(pod(Kustomize.render(directory)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.20.0", "1.31.0", "1.34.0"})
  void thePodOfTheChartIsAdmitted(String version) {
    assertAdmitted(pod(chart(version, Map.of())));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.20.0", "1.31.0", "1.34.0"})
  void thePodOfTheChartIsAdmittedWithAuthenticationAndTls(String version) {
    assertAdmitted(
        pod(chart(version, Map.of("auth.secret", "users", "tls.secret", "certificates"))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.20.0", "1.31.0", "1.34.0"})
  void thePodOfTheChartIsAdmittedWithBackups(String version) {
    assertAdmitted(
        pod(chart(version, Map.of("backup.secret", "backups", "backup.workVolume.size", "1Gi"))));
  }

  /** Shows that the namespace enforces the standard, so that the other tests can fail. */
  @Test
  void aPodWithoutASecurityContextIsRefused() {
    Pod pod = pod(Kustomize.render("manifests"));
    pod.getSpec().getContainers().getFirst().setSecurityContext(null);

    assertThatThrownBy(() -> assertAdmitted(pod))
        .hasMessageContainingAll("violates PodSecurity", "restricted:latest", "runAsNonRoot");
  }

  private static void assertAdmitted(Pod pod) {
    assertThat(client.pods().inNamespace(namespace).resource(pod).dryRun().create()).isNotNull();
  }

  private static String chart(String kubernetes, Map<String, String> values) {
    TemplateCommand command =
        new Helm(Checkout.ROOT.resolve("deploy/chart"))
            .template()
            .withName("mongo")
            .withNamespace("default")
            .withKubeVersion(kubernetes)
            .set("secureDefaults", false);
    values.forEach(command::set);
    return command.call();
  }

  /** Returns the first pod of the StatefulSet among some objects, with a volume for each PVC. */
  private static Pod pod(String yaml) {
    StatefulSet set =
        client.load(new ByteArrayInputStream(yaml.getBytes(UTF_8))).items().stream()
            .filter(StatefulSet.class::isInstance)
            .map(StatefulSet.class::cast)
            .findFirst()
            .orElseThrow();
    Pod pod =
        new PodBuilder()
            .withNewMetadataLike(set.getSpec().getTemplate().getMetadata())
            .withName("mongo-0")
            .endMetadata()
            .withSpec(set.getSpec().getTemplate().getSpec())
            .build();
    for (PersistentVolumeClaim pvc : set.getSpec().getVolumeClaimTemplates()) {
      String name = pvc.getMetadata().getName();
      pod.getSpec()
          .getVolumes()
          .add(
              new VolumeBuilder()
                  .withName(name)
                  .withNewPersistentVolumeClaim(name + "-mongo-0", false)
                  .build());
    }
    return pod;
  }
}
